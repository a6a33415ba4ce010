/**
 * The application's side of Fusebox: {@link dev.fusebox.client.Agent} talks to the pod's agent on 127.0.0.1. Every call
 * has a time limit, because Fusebox exists to end hangs.
 */
@NullMarked
package dev.fusebox.client;

import org.jspecify.annotations.NullMarked;
