package dev.fusebox.agent.local;

import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A barrier for the applications of a group. Each waits until the group is Intact in the requested epoch or a later
 * one. All get the same list, sorted by id: the members that the epoch began with. A member that joined later gets all
 * members. On the loop's thread.
 */
final class GroupBarrier {
    /** Maximum number of waiting requests in each {@link ConnectionPool}. */
    static final int MAX_WAITING = 16;

    static final long DEFAULT_MILLISECONDS = 30_000;
    static final long MAX_MILLISECONDS = 300_000;

    private final Function<String, GroupLookup> lookup;
    private final MemberId self;
    private final Supplier<String> whyDetached;
    private final DelayScheduler scheduler;
    private final Set<Waiter> waiters = new LinkedHashSet<>();

    /**
     * Creates a rendezvous without waiters.
     *
     * @param lookup resolves a name to the current group
     * @param whyDetached why the agent is not attached to the operator, or empty
     */
    GroupBarrier(
            Function<String, GroupLookup> lookup,
            MemberId self,
            Supplier<String> whyDetached,
            DelayScheduler scheduler) {
        this.lookup = lookup;
        this.self = self;
        this.whyDetached = whyDetached;
        this.scheduler = scheduler;
    }

    /**
     * Answers {@code GET /v1/groups/NAME/await?epoch=N&timeoutMilliseconds=M} as soon as the group is Intact, or at the
     * deadline.
     */
    void await(String name, Request request, HttpResponder responder) {
        OptionalLong epoch = number(request, "epoch", 0, 0, Long.MAX_VALUE);
        OptionalLong timeout = number(request, "timeoutMilliseconds", DEFAULT_MILLISECONDS, 1, MAX_MILLISECONDS);
        ConnectionPool pool = ConnectionPool.of(request);
        if (epoch.isEmpty()) {
            responder.error(400, "epoch must be a whole number from 0");
        } else if (timeout.isEmpty()) {
            responder.error(400, "timeoutMilliseconds must be a whole number from 1 to " + MAX_MILLISECONDS);
        } else if (waiters.stream().filter(other -> other.pool == pool).count() >= MAX_WAITING) {
            responder.error(429, MAX_WAITING + " requests are already waiting, which is the limit: close one");
        } else {
            Waiter waiter = new Waiter(pool, name, epoch.getAsLong(), responder);
            if (!waiter.answered()) {
                waiter.begin(Nanos.ofMillis(timeout.getAsLong()));
            }
        }
    }

    /** Checks all waiters again after a group has become Intact. */
    void changed() {
        for (Waiter waiter : Set.copyOf(waiters)) {
            if (waiter.answered()) {
                waiter.end();
            }
        }
    }

    /** Returns the number of requests that wait for a group to become Intact. */
    int waiting() {
        return waiters.size();
    }

    private static OptionalLong number(Request request, String name, long otherwise, long min, long max) {
        return WholeNumber.parse(request.query().getOrDefault(name, Long.toString(otherwise)), min, max);
    }

    private final class Waiter {
        private final ConnectionPool pool;
        private final String name;
        private final long epoch;
        private final HttpResponder responder;
        private Runnable cancelDeadline = () -> {};

        Waiter(ConnectionPool pool, String name, long epoch, HttpResponder responder) {
            this.pool = pool;
            this.name = name;
            this.epoch = epoch;
            this.responder = responder;
        }

        void begin(long timeoutNanos) {
            waiters.add(this);
            cancelDeadline = scheduler.after(timeoutNanos, this::expire);
            responder.later(this::end);
        }

        void end() {
            waiters.remove(this);
            cancelDeadline.run();
        }

        /**
         * Responds if the wait is over, and returns whether it did. Keeps waiting for an unknown group, which may
         * appear.
         */
        boolean answered() {
            return switch (lookup.apply(name)) {
                case GroupLookup.Found found
                when isIntact(found.view()) -> {
                    responder.json(200, GroupJson.group(agreedView(found.view()), self));
                    yield true;
                }
                case GroupLookup.Ambiguous several -> {
                    responder.error(409, several.reason());
                    yield true;
                }
                case GroupLookup.Found notYet -> false;
                case GroupLookup.Unknown unknown -> false;
            };
        }

        private boolean isIntact(GroupView view) {
            return view.groupEpoch().epoch() >= epoch && view.fuse() == FuseState.INTACT;
        }

        /**
         * Returns the view with only the epoch's founders, because members learn of a joiner at different times. A
         * joiner gets the full view.
         */
        private GroupView agreedView(GroupView view) {
            boolean joined = view.members().stream()
                    .map(GroupView.MemberView::member)
                    .anyMatch(member -> member.id().equals(self) && !member.isFounder());
            return joined
                    ? view
                    : new GroupView(
                            view.groupEpoch(),
                            view.revision(),
                            view.fuse(),
                            view.cause(),
                            view.members().stream()
                                    .filter(m -> m.member().isFounder())
                                    .toList());
        }

        private void expire() {
            waiters.remove(this);
            String now = AwaitReason.of(lookup.apply(name), self, whyDetached.get());
            responder.error(504, "the group did not become Intact in epoch " + epoch + " or later in time: " + now);
        }
    }
}
