/**
 * Leader election through a Lease in the operator's namespace. Each replica measures the Lease's age with its own
 * monotonic clock. fabric8's {@code LeaderElector} is not used because it compares the renewal time from the holder's
 * wall clock with its own wall clock, so clock skew between nodes could produce two leaders. The late writes of a
 * paused leader are fenced at the receiver: by the resource version on the API server, and by the term in orders to
 * agents. A new leader announces itself to its predecessor, which may be cut off from the API server.
 */
@NullMarked
package dev.fusebox.operator.leader;

import org.jspecify.annotations.NullMarked;
