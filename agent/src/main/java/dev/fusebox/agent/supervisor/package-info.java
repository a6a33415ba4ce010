/**
 * The agent's part in running one epoch at a time: it tracks what each supervisor of the pod does, renews its lease,
 * and holds back the roster of a new epoch while a command of an earlier one runs.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and the <em>roster</em> lists its members. A
 * <em>supervisor</em> is a {@code fusebox-run} process, which starts the job's command once in each epoch.
 */
@NullMarked
package dev.fusebox.agent.supervisor;

import org.jspecify.annotations.NullMarked;
