/**
 * In-place restarts of this pod's containers: the agent exits with a code that the pod maps to
 * {@code RestartAllContainers}, and the kubelet does the rest without the API server. Pure classes decide when and how
 * often to restart, and which orders to obey. State that must survive the restart is in a ledger on the pod's disk.
 */
@NullMarked
package dev.fusebox.agent.restart;

import org.jspecify.annotations.NullMarked;
