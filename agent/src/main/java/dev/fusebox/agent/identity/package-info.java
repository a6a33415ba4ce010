/** This agent's certificate, and the authentication of peers and operator. All credentials are created here. */
@NullMarked
package dev.fusebox.agent.identity;

import org.jspecify.annotations.NullMarked;
