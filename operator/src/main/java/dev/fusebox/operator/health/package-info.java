/**
 * Follows the health of each FailureGroup from its pods and from the reports of the Fusebox agents in them. The package
 * decides when a group begins its next attempt to run (epoch), records why the last one ended, and describes the group
 * for its status and for the code that repairs pods and nodes. It does no I/O, and time is an argument. Start at
 * {@code GroupController}.
 */
@NullMarked
package dev.fusebox.operator.health;

import org.jspecify.annotations.NullMarked;
