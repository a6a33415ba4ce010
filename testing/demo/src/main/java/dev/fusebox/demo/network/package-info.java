/** A network on loopback that can be cut without privileges. */
@NullMarked
package dev.fusebox.demo.network;

import org.jspecify.annotations.NullMarked;
