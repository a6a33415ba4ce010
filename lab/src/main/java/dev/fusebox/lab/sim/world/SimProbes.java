package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.network.LinkModel;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.ProbePacket;
import java.util.OptionalLong;

/**
 * Simulates probes, each on its own connection. The subject's kernel accepts the connection whatever the process is
 * doing; the reply follows when the process runs. A host without the process refuses, and a vanished host is silent.
 * While a member's query to a subject is pending, its further probes of that subject only connect. A helper sends
 * one query for each round.
 *
 * <p>An agent first connects to the host. The query needs a second connection, and waits for the peer's settings on
 * that connection.
 */
final class SimProbes {
    /** The initial SYN retransmission timeout of Linux, which doubles with each retry. */
    private static final long CONNECT_RETRY_NANOS = 1_000_000_000L;

    /** How long an agent waits for a reply on an established connection. */
    private static final long ANSWER_TIMEOUT_NANOS = 5_000_000_000L;

    private static final int ROUND_TRIPS_TO_QUESTION = 2;

    private final World world;
    private final NetworkMedium medium;
    private final LinkModel links;
    private long calls;

    /** The sender's state of a probe in progress. */
    static final class PendingProbe {
        private final ProbeQuery query;
        private final boolean question;
        private long retryNanos = CONNECT_RETRY_NANOS;
        private long deadlineNanos;
        private long connectedNanos;
        private boolean accepted;

        private PendingProbe(ProbeQuery query, boolean question, long deadlineNanos) {
            this.query = query;
            this.question = question;
            this.deadlineNanos = deadlineNanos;
        }
    }

    /**
     * A probe that waits for this member's reply.
     *
     * @param carrier the member that sent the probe
     * @param asker the member on behalf of which the probe was sent
     */
    record Call(int carrier, MemberId asker, long number, long deadlineNanos) {}

    /** Identifies a pending query. The round is the nonce for a helper's query, and otherwise 0. */
    record Question(int subject, long round) {
        static Question of(SimMember sender, SimMember subject, ProbeQuery query) {
            return new Question(subject.index, query.asker().equals(sender.id) ? 0 : query.nonce());
        }
    }

    private record Request(ProbeQuery query, long deadlineNanos) {}

    SimProbes(World world, NetworkMedium medium, LinkModel links) {
        this.world = world;
        this.medium = medium;
        this.links = links;
    }

    // ---- actions of members ----

    /** Checks whether the subject's host accepts connections. */
    void connectProbe(SimMember asker, SimMember subject, long nonce, long timeoutNanos) {
        ProbeQuery nothing = new ProbeQuery(asker.id, subject.id, nonce, OptionalLong.empty());
        ask(asker, subject, nothing, false, timeoutNanos);
    }

    void ask(SimMember asker, SimMember subject, ProbeQuery query, long timeoutNanos) {
        ask(asker, subject, query, !asker.questions.containsKey(Question.of(asker, subject, query)), timeoutNanos);
    }

    private void ask(SimMember asker, SimMember subject, ProbeQuery query, boolean question, long timeoutNanos) {
        long call = ++calls;
        PendingProbe probe = new PendingProbe(query, question, world.now() + timeoutNanos);
        probe.connectedNanos = world.now();
        asker.asked.put(call, probe);
        if (question && !links.handshakes()) {
            request(asker, subject, call, query);
        } else {
            connect(asker, subject, call);
        }
        retry(asker, subject, call, Math.min(probe.deadlineNanos, world.now() + probe.retryNanos));
    }

    void answer(SimMember subject, long token, ProbeReply reply) {
        Call call = subject.calls.remove(token);
        if (call != null) {
            ProbeReply proven = reply.withProof(world.signer.prove(subject.id, call.asker(), reply.nonce()));
            links.send(
                    medium.link(subject.index, call.carrier()),
                    ProbePacket.of(EventKind.PROBE_ANSWER, call.number(), proven, call.deadlineNanos()));
        }
    }

    /** Resets the probe connections that wait for a killed process, as its kernel would. */
    void processGone(SimMember subject) {
        subject.calls.values().forEach(call -> refuse(subject, call.carrier(), call.number()));
    }

    // ---- network events ----

    /** Handles a connection request at the subject's host. */
    void connecting(SimMember subject, SimMember asker, long call) {
        if (subject.machine.isPresent()) {
            medium.send(medium.link(subject.index, asker.index), EventKind.PROBE_ACCEPTED, call);
        } else if (subject.refuses) {
            refuse(subject, asker.index, call);
        }
    }

    void accepted(SimMember asker, SimMember subject, long call) {
        PendingProbe probe = asker.asked.get(call);
        if (probe == null || probe.accepted || world.now() >= probe.deadlineNanos) {
            return;
        }
        probe.accepted = true;
        world.deliver(asker, new Input.FreshProbeAccepted(subject.id, probe.query.nonce()));
        if (!probe.question) {
            asker.asked.remove(call);
            return;
        }
        asker.questions.putIfAbsent(Question.of(asker, subject, probe.query), call);
        probe.deadlineNanos = world.now() + ANSWER_TIMEOUT_NANOS;
        if (links.handshakes()) {
            long roundTripNanos = world.now() - probe.connectedNanos;
            long at = world.now() + ROUND_TRIPS_TO_QUESTION * roundTripNanos;
            world.events.add(at, EventKind.PROBE_SETTLED, asker.index, subject.index, call);
        }
    }

    /** Sends the query once its connection is established and the peer's settings have arrived. */
    void settled(SimMember asker, SimMember subject, long call) {
        PendingProbe probe = asker.asked.get(call);
        if (probe != null) {
            request(asker, subject, call, probe.query);
        }
    }

    /** Handles a query at the subject's host. */
    void asked(SimMember subject, SimMember asker, long call, Object content) {
        if (!links.handshakes() || subject.machine.isEmpty()) {
            connecting(subject, asker, call);
        }
        if (subject.machine.isPresent()) {
            Request request = (Request) content;
            long token = ++subject.nextCall;
            subject.calls.put(token, new Call(asker.index, request.query().asker(), call, request.deadlineNanos()));
            world.deliver(subject, new Input.FreshProbeReceived(token, request.query()));
        }
    }

    void answered(SimMember asker, SimMember subject, long call, ProbeReply reply) {
        if (ended(asker, call)) {
            world.deliver(asker, new Input.FreshProbeAnswered(subject.id, reply));
        }
    }

    void refused(SimMember asker, SimMember subject, long call) {
        PendingProbe probe = asker.asked.get(call);
        if (probe != null && ended(asker, call)) {
            world.deliver(asker, new Input.FreshProbeRefused(subject.id, probe.query.nonce()));
        }
    }

    /** Repeats a connection request that was not accepted, or ends the probe at its deadline. */
    void retry(SimMember asker, SimMember subject, long call) {
        PendingProbe probe = asker.asked.get(call);
        if (probe == null) {
            return;
        }
        if (world.now() >= probe.deadlineNanos) {
            ended(asker, call);
            return;
        }
        if (!probe.accepted && links.handshakes()) {
            probe.connectedNanos = world.now();
            connect(asker, subject, call);
        }
        probe.retryNanos *= 2;
        retry(asker, subject, call, Math.min(probe.deadlineNanos, world.now() + probe.retryNanos));
    }

    /** Ends a probe. Returns whether it was still pending and within its deadline. */
    private boolean ended(SimMember asker, long call) {
        asker.questions.values().remove(call);
        PendingProbe probe = asker.asked.remove(call);
        return probe != null && world.now() < probe.deadlineNanos;
    }

    private void retry(SimMember asker, SimMember subject, long call, long atNanos) {
        world.events.add(atNanos, EventKind.PROBE_RETRY, asker.index, subject.index, call);
    }

    private void connect(SimMember asker, SimMember subject, long call) {
        medium.send(medium.link(asker.index, subject.index), EventKind.PROBE_CONNECT, call);
    }

    private void request(SimMember asker, SimMember subject, long call, ProbeQuery query) {
        long deadline = world.now() + ANSWER_TIMEOUT_NANOS;
        links.send(
                medium.link(asker.index, subject.index),
                ProbePacket.of(EventKind.PROBE, call, new Request(query, deadline), deadline));
    }

    private void refuse(SimMember subject, int asker, long call) {
        medium.send(medium.link(subject.index, asker), EventKind.PROBE_REFUSED, call);
    }
}
