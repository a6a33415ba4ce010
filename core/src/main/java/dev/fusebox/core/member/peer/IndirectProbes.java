package dev.fusebox.core.member.peer;

import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Message.HelpResult.Outcome;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The probes that this member runs as a helper. Bounded: on overflow the oldest is dropped. Not thread-safe. */
public final class IndirectProbes {
    private static final int CAPACITY = 256;

    /** Upper limit of the round length that a peer can request. */
    private static final long MAX_ROUND_MILLISECONDS = 10_000;

    private final PeerConnections peers;
    private final Map<Long, PendingProbe> indirectProbes = new LinkedHashMap<>();

    private record PendingProbe(MemberId asker, MemberId subject, long giveUpNanos) {}

    public IndirectProbes(PeerConnections peers) {
        this.peers = peers;
    }

    /** Registers a request. Returns the probe's timeout in nanoseconds. */
    public long start(MemberId asker, HelpRequest request, long nowNanos) {
        if (indirectProbes.size() >= CAPACITY) {
            indirectProbes.remove(indirectProbes.keySet().iterator().next());
        }
        long round = Nanos.ofMillis(Math.min(MAX_ROUND_MILLISECONDS, request.roundMilliseconds()));
        indirectProbes.put(request.nonce(), new PendingProbe(asker, request.subject(), nowNanos + round * 8 / 10));
        return round;
    }

    /** Forwards a reply to the requester. Returns whether the reply belongs to a pending indirect probe. */
    public boolean answered(MemberId subject, ProbeReply reply) {
        return finish(subject, reply.nonce(), Outcome.ANSWERED, Optional.of(reply));
    }

    /** Reports to the requester that the subject's host refused the connection. */
    public void refused(MemberId subject, long nonce) {
        finish(subject, nonce, Outcome.REFUSED, Optional.empty());
    }

    /** Reports the results of probes that have timed out. */
    public void advance(long nowNanos, EarliestDeadline next) {
        if (indirectProbes.isEmpty()) {
            return;
        }
        for (Map.Entry<Long, PendingProbe> entry : List.copyOf(indirectProbes.entrySet())) {
            PendingProbe probe = entry.getValue();
            if (nowNanos >= probe.giveUpNanos) {
                finish(probe.subject, entry.getKey(), Outcome.CANNOT_TELL, Optional.empty());
            } else {
                next.at(probe.giveUpNanos);
            }
        }
    }

    private boolean finish(MemberId subject, long nonce, Outcome outcome, Optional<ProbeReply> reply) {
        PendingProbe probe = indirectProbes.get(nonce);
        if (probe == null || !probe.subject.equals(subject)) {
            return false;
        }
        indirectProbes.remove(nonce);
        peers.send(probe.asker, new HelpResult(nonce, subject, outcome, reply));
        return true;
    }
}
