/**
 * The stream to the operator: the agent sends reports, and receives rosters and facts. Detection and notification
 * continue without the stream.
 */
@NullMarked
package dev.fusebox.agent.operator;

import org.jspecify.annotations.NullMarked;
