/**
 * The messages between members, as records. They map one to one to the wire format and do not depend on a transport.
 */
@NullMarked
package dev.fusebox.core.message;

import org.jspecify.annotations.NullMarked;
