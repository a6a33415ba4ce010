/**
 * The values and small collections that the packages below {@code health} share, and that the status and the repair
 * rules read: the state of a group's epoch, its failed members, and the events and messages that result. This package
 * uses none of the other packages below {@code health}.
 *
 * <p>An <em>epoch</em> is one numbered attempt of a group's pods to run together. Its state is its <em>fuse</em>, which
 * the first failure <em>burns</em>. An <em>incident</em> is the status's record of that failure, and a <em>case</em>
 * the record of one failed member. The <em>agent</em> is Fusebox's container in each pod. The <em>supervisor</em>,
 * {@code fusebox-run}, starts the job's command, and starts it again after a failure.
 */
@NullMarked
package dev.fusebox.operator.health.model;

import org.jspecify.annotations.NullMarked;
