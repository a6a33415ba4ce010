/** Single, uncached requests to the API server, and how they ended. */
@NullMarked
package dev.fusebox.operator.kubernetes.requests;

import org.jspecify.annotations.NullMarked;
