/** Mutual authentication of agents and operator. An identity comes from a certificate, never from a message. */
@NullMarked
package dev.fusebox.identity;

import org.jspecify.annotations.NullMarked;
