package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import dev.fusebox.operator.status.GroupEvent;
import java.util.Optional;

/**
 * How an attempt ended.
 *
 * @param settled whether nothing is left to do or to wait for
 * @param subject the object that gets the problem as an event
 */
record Outcome(boolean settled, Owner subject, Optional<GroupEvent> problem) {
    static final Outcome SETTLED = new Outcome(true, Owner.NONE, Optional.empty());
    static final Outcome RETRY = new Outcome(false, Owner.NONE, Optional.empty());

    /** Returns the outcome of a failed write. */
    static Outcome failed(Reply reply, Owner subject, GroupEvent problem) {
        return NamespaceApi.isOutdated(reply) ? RETRY : new Outcome(false, subject, Optional.of(problem));
    }
}
