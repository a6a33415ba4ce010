/**
 * Manages a group's epochs. This package chooses an epoch's members, keeps the roster in line with the pods, continues
 * an epoch after the operator's leader has changed, and sends all of that to the agents. Start at {@code CurrentEpoch}.
 *
 * <p>An <em>epoch</em> is one numbered attempt of a group's pods to run together. Its state is its <em>fuse</em>:
 * forming while the members connect, intact while they watch each other, and burnt once a failure has ended it (a
 * <em>burn</em>). The <em>roster</em> is the message that gives the <em>agent</em>, Fusebox's container in each pod,
 * the list of members and the group's settings. The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's
 * <em>command</em>, the job's process.
 */
@NullMarked
package dev.fusebox.operator.health.epoch;

import org.jspecify.annotations.NullMarked;
