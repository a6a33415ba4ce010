/**
 * Works out which members of a group are still starting, and whether the group has got all its pods back after its last
 * failure. The condition Ready and the repair rules use both. They are derived from the pods' statuses and the reports
 * of the Fusebox agents in the pods, so they outlast a restart of an agent or of the operator.
 */
@NullMarked
package dev.fusebox.operator.health.start;

import org.jspecify.annotations.NullMarked;
