/**
 * Which members are starting, and whether the group has made up for its last failure. Both come from the pods' statuses
 * and the agents' reports, so they outlast a restart of an agent or of the operator.
 */
@NullMarked
package dev.fusebox.operator.health.start;

import org.jspecify.annotations.NullMarked;
