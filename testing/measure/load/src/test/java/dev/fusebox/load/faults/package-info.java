/** Tests of real operators behind the proxy. */
@NullMarked
package dev.fusebox.load.faults;

import org.jspecify.annotations.NullMarked;
