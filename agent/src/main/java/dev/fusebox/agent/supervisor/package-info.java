/**
 * The agent's part in running one epoch at a time: it tracks what each {@code fusebox-run} of the pod does, renews its
 * lease, and holds back the roster of a new epoch while a command of an earlier one runs.
 */
@NullMarked
package dev.fusebox.agent.supervisor;

import org.jspecify.annotations.NullMarked;
