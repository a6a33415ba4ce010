/**
 * Follows the health of each FailureGroup from its pods and from the reports of their agents. The package decides when
 * a group begins its next epoch, records why the last one ended, and describes the group for its status and for the
 * code that repairs pods and nodes. It does no I/O, and time is an argument. Start at {@code GroupController}.
 *
 * <p>An <em>epoch</em> is one numbered attempt of a group's pods, its members, to run together, and the <em>roster</em>
 * lists them. Its state is its <em>fuse</em>: forming while the members connect to each other, then intact, and burnt
 * by the first failure (a <em>burn</em>). An <em>incident</em> records a burn, and a <em>case</em> one failed member.
 * The <em>agent</em> in each pod watches some of the others, and reports to the operator. The <em>supervisor</em>,
 * {@code fusebox-run}, starts and ends the job's command.
 */
@NullMarked
package dev.fusebox.operator.health;

import org.jspecify.annotations.NullMarked;
