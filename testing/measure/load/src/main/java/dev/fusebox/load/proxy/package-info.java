/**
 * A proxy between each replica of the operator and the API server, which delays, refuses or drops what a test tells it
 * to. It ends TLS with the API server's own certificate, and carries HTTP/1.1, HTTP/2 and WebSockets.
 */
@NullMarked
package dev.fusebox.load.proxy;

import org.jspecify.annotations.NullMarked;
