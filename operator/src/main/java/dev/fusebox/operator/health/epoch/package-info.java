/** Forms, revises and takes over a group's epochs, and tells their agents. Start at {@code CurrentEpoch}. */
@NullMarked
package dev.fusebox.operator.health.epoch;

import org.jspecify.annotations.NullMarked;
