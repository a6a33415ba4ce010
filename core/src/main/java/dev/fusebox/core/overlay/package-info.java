/** The assignment of observers to subjects: node-aware rings over the members. */
@NullMarked
package dev.fusebox.core.overlay;

import org.jspecify.annotations.NullMarked;
