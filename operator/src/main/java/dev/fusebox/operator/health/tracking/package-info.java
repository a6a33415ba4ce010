/**
 * Connects a FailureGroup to the recovery table, the rules that decide how its job recovers from a failure. It gathers
 * what the table looks at, keeps its state between two decisions, and turns its orders into messages for the pods.
 * Nothing here decides how a job recovers.
 */
@NullMarked
package dev.fusebox.operator.health.tracking;

import org.jspecify.annotations.NullMarked;
