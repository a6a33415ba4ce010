/** Tests of the relays, with real sockets. */
@NullMarked
package dev.fusebox.demo.network;

import org.jspecify.annotations.NullMarked;
