/**
 * Connects a FailureGroup to the recovery table, the rules that decide how its job recovers from a failure. It gathers
 * what the table looks at, keeps its state between two decisions, and turns its orders into messages for the pods.
 * Nothing here decides how a job recovers.
 *
 * <p>An <em>epoch</em> is one attempt of a job's commands to run together, and an <em>incident</em> records the failure
 * that ended one. In each pod, the <em>agent</em> reports to the operator, and the <em>supervisor</em>,
 * {@code fusebox-run}, runs the command and restarts it after failures.
 */
@NullMarked
package dev.fusebox.operator.health.job.tracking;

import org.jspecify.annotations.NullMarked;
