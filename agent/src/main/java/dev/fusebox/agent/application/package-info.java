/** Decides from lifelines, checks and the preStop hook whether the application is well, has failed, or has left. */
@NullMarked
package dev.fusebox.agent.application;

import org.jspecify.annotations.NullMarked;
