/**
 * Explains why an epoch has ended, and records how the job recovered. The package also sums the time that failures have
 * cost. Start at {@code Explanation}.
 *
 * <p>An <em>epoch</em> is one numbered attempt of a group's pods to run together, and is <em>intact</em> once all its
 * members have joined. The first failure ends it, which is a <em>burn</em>, and the <em>agent</em>, Fusebox's container
 * in each pod, then notifies its application. An <em>incident</em> is the record of a burn in the FailureGroup's
 * status. The <em>supervisor</em>, {@code fusebox-run}, starts, ends and restarts a pod's command.
 */
@NullMarked
package dev.fusebox.operator.health.incident;

import org.jspecify.annotations.NullMarked;
