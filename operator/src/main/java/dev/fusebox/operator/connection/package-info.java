/**
 * Finds connections to the API server that have gone silent, and replaces them. The JDK's HTTP client and fabric8 would
 * keep them until TCP gives up, after about 15 minutes.
 */
@NullMarked
package dev.fusebox.operator.connection;

import org.jspecify.annotations.NullMarked;
