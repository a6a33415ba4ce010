/** Tests of the proxy, in front of a small HTTPS server. */
@NullMarked
package dev.fusebox.load.proxy;

import org.jspecify.annotations.NullMarked;
