/**
 * Manages a group's epochs. An epoch is one attempt of the group's pods to run together, and the first failure ends it.
 * This package chooses an epoch's members, keeps their list (the roster) in line with the pods, continues an epoch
 * after the operator's leader has changed, and sends all of that to the Fusebox agent in each pod. Start at
 * {@code CurrentEpoch}.
 */
@NullMarked
package dev.fusebox.operator.health.epoch;

import org.jspecify.annotations.NullMarked;
