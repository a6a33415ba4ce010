/**
 * Decides how a failed job recovers: whether its commands restart in their containers, a pod is replaced or moved to
 * another node, or the commands exit so that the workload's own controller acts.
 * {@link dev.fusebox.operator.health.job.recovery.RecoveryTable} is the entry point, and the enums whose names end in
 * {@code Rule} are the rows of that table of rules. Everything here is pure, and no class has a field that changes.
 *
 * <p>An <em>epoch</em> is one numbered attempt of a job's commands to run together. Its <em>fuse</em> is forming, then
 * intact while all of them run, and burnt once a failure has ended it (a <em>burn</em>). An <em>incident</em> is the
 * status's record of that failure. The <em>agent</em> is Fusebox's container in each pod. The <em>supervisor</em>,
 * {@code fusebox-run}, starts the pod's command once in each epoch, so a <em>restart</em> keeps the container. In a
 * <em>hand-over</em>, the commands exit, and the workload's own controller acts as it would without Fusebox.
 */
@NullMarked
package dev.fusebox.operator.health.job.recovery;

import org.jspecify.annotations.NullMarked;
