/** Tests of the supervisors' states, their leases, and the rosters that wait for them. */
@NullMarked
package dev.fusebox.agent.supervisor;

import org.jspecify.annotations.NullMarked;
