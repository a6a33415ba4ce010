/** Issues certificates. Used only by the operator. */
@NullMarked
package dev.fusebox.identity.authority;

import org.jspecify.annotations.NullMarked;
