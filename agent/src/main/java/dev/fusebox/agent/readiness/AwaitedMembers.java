package dev.fusebox.agent.readiness;

import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the members of one group for which the server waits. A silent agent only raises the suspicion, because its
 * server may be well. The server's own connections to that member decide. It waits if all of this holds:
 *
 * <ul>
 *   <li>The member has sent nothing for a while. If it has outlived its agent, only a new, unanswered step counts.
 *   <li>The server has sent it data about when its agent fell silent, or later. An idle server waits for nothing.
 *   <li>That data is not acknowledged, or the server has stopped sending. Some workers never answer over TCP.
 *   <li>That data came clearly after the member's last, or a client's later request has caused no traffic. In vLLM,
 *       both sides send within a few milliseconds at the end of a request, and also where a step is stuck.
 * </ul>
 *
 * <p>All connections to a member count as one, because vLLM gets its answers on another than it sends on. The wait ends
 * when the member answers, or when its agent is heard and TCP can have nothing left to send again. So its end needs
 * neither a new epoch nor a client's request. Pure.
 */
final class AwaitedMembers {
    /** How far the last heartbeat and the last data of a pod that has stopped may be apart on a busy node. */
    private static final long MARGIN_NANOS = Nanos.ofMillis(1_000);

    /** A shorter pause is the gap between two requests. It is longer than the margin, so that later data can come. */
    private static final long UNANSWERED_NANOS = Nanos.ofMillis(1_500);

    private static final long STOPPED_NANOS = Nanos.ofMillis(500);

    /** Data in both directions within this time is one exchange, whose order says nothing. */
    private static final long EXCHANGE_NANOS = Nanos.ofMillis(50);

    /** Linux doubles the pause before it sends data again, up to this. */
    private static final long LONGEST_PAUSE_NANOS = Nanos.ofMillis(120_000);

    private Map<MemberId, Silence> suspects = Map.of();
    private long requestNanos = Long.MIN_VALUE;
    private List<Wait> waits = List.of();

    /** The span in which a suspected member's traffic has ended, if its whole pod has stopped or is cut off. */
    private record Silence(long earliestNanos, long latestNanos) {}

    /** The server was last seen to wait for the silent member at seenNanos. A lost answer comes again by dueNanos. */
    private record Wait(RosterMember member, long seenNanos, long dueNanos) {
        /** If the member has sent nothing around the beginning of its silence, it may never answer over TCP. */
        static Wait of(RosterMember member, Traffic traffic, Silence silence, long nowNanos) {
            long pauseNanos = traffic.receivedNanos() < silence.earliestNanos()
                    ? 0
                    : Math.min(nowNanos - traffic.receivedNanos(), LONGEST_PAUSE_NANOS);
            return new Wait(member, nowNanos, nowNanos + pauseNanos);
        }

        /** After a cut, the agents meet again long before TCP sends either side's data again. */
        boolean goesOn(Traffic traffic, long nowNanos) {
            boolean answered = traffic.receivedNanos() > seenNanos - MARGIN_NANOS;
            return traffic.unacknowledged() || (!answered && nowNanos < dueNanos);
        }
    }

    /** The latest data on all connections to one member, in monotonic nanoseconds. */
    private record Traffic(long sentNanos, long receivedNanos, boolean unacknowledged) {
        static Traffic of(Sample.Connection connection, long atNanos) {
            // For a direction without data, the kernel gives the connection's age.
            return new Traffic(
                    atNanos - Nanos.ofMillis(connection.sentAgoMillis()),
                    atNanos - Nanos.ofMillis(connection.receivedAgoMillis()),
                    connection.unsent());
        }

        Traffic with(Traffic other) {
            return new Traffic(
                    Math.max(sentNanos, other.sentNanos),
                    Math.max(receivedNanos, other.receivedNanos),
                    unacknowledged || other.unacknowledged);
        }

        boolean waits(Silence silence, long requestNanos, long nowNanos) {
            if (sentNanos < silence.earliestNanos() || nowNanos - receivedNanos < UNANSWERED_NANOS) {
                return false;
            }
            if (unacknowledged) {
                return true;
            }
            if (receivedNanos > silence.latestNanos()) {
                // The member has outlived its agent, but may have stopped later, as on a node that runs out of memory.
                return sentNanos - receivedNanos > STOPPED_NANOS && nowNanos - sentNanos >= UNANSWERED_NANOS;
            }
            boolean unanswered = sentNanos - receivedNanos > EXCHANGE_NANOS
                    || requestNanos > Math.max(sentNanos, receivedNanos) + EXCHANGE_NANOS;
            return unanswered && nowNanos - sentNanos >= STOPPED_NANOS;
        }
    }

    /** Takes a sample, with the member's views of the group at that time. */
    void update(Sample sample, GroupView view, ObserverView observed) {
        Map<MemberId, Traffic> traffic = new HashMap<>();
        sample.connections()
                .forEach(one -> traffic.merge(one.peer(), Traffic.of(one, sample.atNanos()), Traffic::with));
        suspects = findSuspects(view, observed, sample.atNanos());
        waits = view.members().stream()
                .map(MemberView::member)
                .map(member -> Optional.ofNullable(traffic.get(member.id()))
                        .flatMap(its -> findWait(member, its, sample.atNanos())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Wait> findWait(RosterMember member, Traffic traffic, long nowNanos) {
        Silence silence = suspects.get(member.id());
        if (silence != null && traffic.waits(silence, requestNanos, nowNanos)) {
            return Optional.of(Wait.of(member, traffic, silence, nowNanos));
        }
        return waits.stream()
                .filter(wait -> wait.member().id().equals(member.id()) && wait.goesOn(traffic, nowNanos))
                .findFirst();
    }

    /** In a large group, this member learns of most silences from other observers, and estimates their beginning. */
    private Map<MemberId, Silence> findSuspects(GroupView view, ObserverView observed, long nowNanos) {
        Map<MemberId, Silence> found = new HashMap<>();
        DetectionSettings detection = observed.roster().detection();
        Silence estimate = new Silence(nowNanos - detection.unresponsiveTimeoutNanos() - 2 * MARGIN_NANOS, nowNanos);
        for (MemberView member : view.members()) {
            if (member.state() == MemberState.SUSPECTED || member.state() == MemberState.FAILED) {
                MemberId id = member.member().id();
                found.put(id, suspects.getOrDefault(id, estimate));
            }
        }
        for (ObserverView.Subject subject : observed.subjects()) {
            MemberId id = subject.view().member().id();
            if (subject.contact().link() == Contact.Link.DIRECT) {
                found.remove(id);
            } else {
                long heardNanos = nowNanos - subject.contact().silentNanos();
                found.put(
                        id,
                        new Silence(heardNanos - MARGIN_NANOS, heardNanos + detection.intervalNanos() + MARGIN_NANOS));
            }
        }
        return found;
    }

    /** Records that a client from outside the group sent the server data at that time. */
    void clientSent(long atNanos) {
        requestNanos = Math.max(requestNanos, atNanos);
    }

    boolean hasSuspect() {
        return !suspects.isEmpty();
    }

    /** Returns a member for which the server waits. */
    Optional<RosterMember> first() {
        return waits.stream().map(Wait::member).findFirst();
    }
}
