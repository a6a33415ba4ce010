package dev.fusebox.lab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.network.NetworkFaults;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.ProbePacket;
import dev.fusebox.lab.sim.network.StreamLinks;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** m0 probes m1 over a link with a delay of 1 ms. Only the hosts act; no process does anything by itself. */
class SimProbesTest {
    private static final long MS = 1_000_000L;

    private final Scenario scenario =
            ScenarioFile.parse("t", "{members: 2, network: {delay: 1ms, jitter: 0ms, links: stream}}");
    private final EventQueue<EventKind> events = new EventQueue<>(EventKind.class);
    private final GroundTruth truth = new GroundTruth(2);
    private final World world = new World(scenario.everyone(), scenario.nodes(), 1, events, truth, List.of());
    private final NetworkFaults impairments = new NetworkFaults(0);
    private final NetworkMedium medium = new NetworkMedium(events, scenario.network(), impairments, 2, 1);
    private final SimTransport transport = new SimTransport(world, medium, new StreamLinks(medium), 1_000 * MS);
    private final SimMember asker = world.members.get(0);
    private final SimMember subject = world.members.get(1);
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void start() {
        world.connect(transport, new OperatorStreams(world, 1));
        world.start(asker, false);
        world.start(subject, false);
    }

    @Test
    void simulatedHostOfAFrozenProcessAcceptsAProbeConnectionAfterOneRoundTrip() {
        world.freeze(subject);
        probe(500);
        run(400);

        assertThat(heard).containsExactly("2 ms accepted");
        assertThat(subject.calls).hasSize(1);
    }

    @Test
    void simulatedProbeIsAcceptedAtOnceButAnsweredOnlyWhenTheProcessHandlesIt() {
        probe(500);
        run(100);
        answer();
        run(200);

        assertThat(heard).containsExactly("2 ms accepted", "101 ms answered");
    }

    /** The round trips: connect to the host, connect for the query, and wait for the settings. */
    @Test
    void simulatedProbeQueryReachesTheProcessAfterThreeAndAHalfRoundTrips() {
        probe(500);
        run(6);
        assertThat(subject.calls).isEmpty();
        run(7);
        assertThat(subject.calls).hasSize(1);
    }

    @Test
    void simulatedProbeOnAnAcceptedConnectionWaitsUpToFiveSecondsForTheAnswer() {
        probe(100);
        run(4_000);
        answer();
        run(4_500);
        assertThat(heard).containsExactly("2 ms accepted", "4001 ms answered");

        probe(100);
        run(9_600);
        answer();
        run(10_000);
        assertThat(heard).hasSize(3).last().isEqualTo("4502 ms accepted");
        assertThat(asker.asked).isEmpty();
    }

    @Test
    void simulatedProbeOnlyConnectsWhileAnEarlierQueryIsStillPending() {
        probe(100);
        run(500);
        probe(100);
        run(600);

        assertThat(heard).containsExactly("2 ms accepted", "502 ms accepted");
        assertThat(subject.calls).hasSize(1);
    }

    @Test
    void simulatedProbeOfAKilledProcessIsRefusedByItsHost() {
        kill();
        probe(500);
        run(600);

        assertThat(heard).containsExactly("2 ms refused");
    }

    @Test
    void pendingSimulatedProbeIsRefusedWhenTheProbedProcessIsKilled() {
        probe(500);
        run(100);
        kill();
        run(600);

        assertThat(heard).containsExactly("2 ms accepted", "101 ms refused");
    }

    @Test
    void simulatedProbeOfACrashedHostGetsNoResponseAtAll() {
        transport.processGone(subject, false);
        world.stop(subject, GroundTruth.Process.DEAD);
        probe(5_000);
        run(6_000);

        assertThat(heard).isEmpty();
    }

    @Test
    void simulatedProbeRetransmitsALostConnectionRequestAfterOneSecond() {
        impairments.begin(0, new Fault.Partition(List.of(List.of(0), List.of(1))));
        probe(1_500);
        run(500);
        impairments.end(0);
        run(2_000);

        assertThat(heard).containsExactly("1002 ms accepted");
    }

    @Test
    void simulatedProbeRetransmitsALostQueryAfter200Milliseconds() {
        probe(1_500);
        run(1);
        impairments.begin(0, new Fault.Link(0, 1, true, false, 1));
        run(100);
        assertThat(subject.calls).isEmpty();
        impairments.end(0);
        run(300);

        assertThat(heard).containsExactly("2 ms accepted");
        assertThat(subject.calls).hasSize(1);
    }

    private void probe(long timeoutMillis) {
        ProbeQuery question = new ProbeQuery(asker.id, subject.id, 7, OptionalLong.empty());
        transport.probes.ask(asker, subject, question, timeoutMillis * MS);
    }

    private void answer() {
        transport.probes.answer(subject, subject.nextCall, new ProbeReply(7, 0, ProbeReplyProof.NONE));
    }

    private void kill() {
        subject.refuses = true;
        transport.processGone(subject, true);
        world.stop(subject, GroundTruth.Process.DEAD);
    }

    private void run(long untilMillis) {
        events.add(untilMillis * MS, EventKind.OPERATOR, 0, 0, 0);
        while (events.next(untilMillis * MS)) {
            SimMember to = world.members.get(events.target());
            SimMember from = world.members.get(Math.max(0, events.other()));
            switch (events.kind()) {
                case PROBE_CONNECT -> transport.probes.connecting(to, from, events.number());
                case PROBE_ACCEPTED -> transport.probes.accepted(to, from, events.number());
                case PROBE_SETTLED -> transport.probes.settled(to, from, events.number());
                case PROBE -> transport.probes.asked(to, from, events.number(), events.content());
                case PROBE_ANSWER ->
                    transport.probes.answered(to, from, events.number(), (ProbeReply) events.content());
                case PROBE_REFUSED -> transport.probes.refused(to, from, events.number());
                case PROBE_RETRY -> transport.probes.retry(to, from, events.number());
                case SEGMENT_RETRY -> transport.resendSegment(to, from, (ProbePacket) events.content());
                default -> {}
            }
            while (!asker.waiting.isEmpty()) {
                hear(asker.waiting.remove().input());
            }
        }
    }

    private void hear(Input input) {
        String at = events.atNanos() / MS + " ms ";
        switch (input) {
            case Input.FreshProbeAccepted accepted -> heard.add(at + "accepted");
            case Input.FreshProbeAnswered answered -> heard.add(at + "answered");
            case Input.FreshProbeRefused refused -> heard.add(at + "refused");
            default -> {}
        }
    }
}
