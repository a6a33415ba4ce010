/**
 * The values and small collections that the packages below {@code health} share, and that the status and the repair
 * rules read: the state of a group's attempt to run, its failed members, and the events and messages that result. This
 * package uses none of the other packages below {@code health}.
 */
@NullMarked
package dev.fusebox.operator.health.model;

import org.jspecify.annotations.NullMarked;
