package dev.fusebox.lab.sim.world;

import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.engine.EventHash;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.network.DatagramLinks;
import dev.fusebox.lab.sim.network.DirectionFault;
import dev.fusebox.lab.sim.network.LinkModel;
import dev.fusebox.lab.sim.network.MessageHash;
import dev.fusebox.lab.sim.network.NetworkFaults;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.StreamLinks;
import dev.fusebox.lab.sim.scenario.NetworkSettings.Links;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One run of a scenario: processes events in virtual time on one thread, and hashes them. The same scenario and seed
 * give the same hash in every JVM.
 */
public final class Simulation {
    /** The name of the simulated group. */
    public static final String GROUP = "g";

    /** The capacity of a process's input queue. */
    public static final int MAX_WAITING = SimMember.MAX_WAITING;

    private static final long DATAGRAM_CONNECT_RETRY_NANOS = 250_000_000L;
    static final long STREAM_CONNECT_RETRY_NANOS = 1_000_000_000L;

    /** The interval at which the members' views are sampled. Large groups are sampled only at the end. */
    private static final long VIEW_NANOS = 1_000_000_000L;

    private static final int VIEWED_OFTEN = 64;

    private final Scenario scenario;
    private final EventQueue<EventKind> events = new EventQueue<>(EventKind.class);
    private final EventHash hash = new EventHash();
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final World world;
    private final NetworkMedium medium;
    private final SimTransport transport;
    private final OperatorStreams operatorStreams;
    private final SimOperator operator;
    private final FaultInjector faults;
    private final Optional<SimJob> job;
    private final Optional<SimRanks> ranks;
    private final List<RunListener> listeners;
    private final boolean viewedOften;
    private long eventCount;
    private long viewedNanos;

    /**
     * Creates a simulation.
     *
     * @param truth the ground truth for the listeners; only this simulation writes it
     * @param bounds receives the longest message delay
     * @param listeners receive the events
     */
    public Simulation(Scenario scenario, long seed, GroundTruth truth, TimeBounds bounds, List<RunListener> listeners) {
        this(scenario, seed, truth, bounds, listeners, (from, to) -> DirectionFault.PLAIN);
    }

    /** Creates a simulation with extra loss and delay per direction. */
    public Simulation(
            Scenario scenario,
            long seed,
            GroundTruth truth,
            TimeBounds bounds,
            List<RunListener> listeners,
            DirectionFault.Map directionFaults) {
        this.scenario = scenario;
        this.viewedOften = scenario.everyone() <= VIEWED_OFTEN;
        this.truth = truth;
        this.bounds = bounds;
        this.listeners = new ArrayList<>(listeners);
        this.listeners.add(new NoticeHash());
        this.world = new World(scenario.everyone(), scenario.nodes(), seed, events, truth, this.listeners);
        NetworkFaults impairments = new NetworkFaults(scenario.network().loss());
        this.medium =
                new NetworkMedium(events, scenario.network(), impairments, scenario.everyone(), seed, directionFaults);
        boolean streams = scenario.network().links() == Links.STREAM;
        LinkModel links = streams ? new StreamLinks(medium) : new DatagramLinks(medium);
        this.transport = new SimTransport(
                world, medium, links, streams ? STREAM_CONNECT_RETRY_NANOS : DATAGRAM_CONNECT_RETRY_NANOS);
        this.operatorStreams = new OperatorStreams(world, seed);
        this.operator = new SimOperator(world, operatorStreams, scenario);
        this.faults = new FaultInjector(world, transport, impairments, operator, operatorStreams, scenario, seed);
        RandomStream jobRandom = new RandomStream(seed, 0, RandomPurpose.JOB);
        this.job = scenario.job().map(wanted -> new SimJob(wanted, scenario.members(), jobRandom, truth));
        this.ranks = scenario.job()
                .filter(wanted -> wanted.ranks().isPresent())
                .map(wanted -> new SimRanks(wanted, scenario.members(), jobRandom, truth));
        world.connect(transport, operatorStreams);
        for (int i = 0; i < scenario.members(); i++) {
            long at = new RandomStream(seed, i, RandomPurpose.FAULT).upTo(scenario.startWithinNanos());
            events.add(at, EventKind.START, i, 0, 0);
            if (job.isPresent()) {
                events.add(at + jobRandom.upTo(SimJob.SAMPLE_NANOS), EventKind.SAMPLE, i, 0, 0);
            }
        }
    }

    /** Adds each notice and its recipient to the run's hash. */
    private final class NoticeHash implements RunListener {
        @Override
        public void onNotice(long atNanos, int member, Session session, Notice notice) {
            long burn = notice instanceof Notice.FuseBurnt burnt ? MessageHash.cause(burnt.cause()) : 0;
            long kind = notice.getClass().getSimpleName().hashCode();
            hash.add(((long) member << 32) ^ kind ^ notice.groupEpoch().epoch());
            hash.add(burn);
        }
    }

    /** Runs the scenario to its end. */
    public void run() {
        run(() -> false);
    }

    /** Runs the scenario to its end, or until {@code enough} returns true. */
    public void run(BooleanSupplier enough) {
        operator.start();
        faults.schedule();
        while (!enough.getAsBoolean() && events.next(scenario.durationNanos())) {
            eventCount++;
            record();
            dispatch();
            if (viewedOften && events.atNanos() - viewedNanos >= VIEW_NANOS) {
                sampleViews(events.atNanos());
            }
        }
        bounds.recordDelay(medium.worstDelayNanos());
        long end = enough.getAsBoolean() ? events.atNanos() : scenario.durationNanos();
        sampleViews(end);
        listeners.forEach(w -> w.onEnd(end));
    }

    /** Returns the hash over all events so far. */
    public String hash() {
        return hash.hex();
    }

    /** Returns the number of events so far. */
    public long eventCount() {
        return eventCount;
    }

    /** Returns the current roster, or empty before the first one. */
    public Optional<Roster> roster() {
        return operator.roster();
    }

    private void record() {
        hash.add(events.atNanos());
        hash.add(((long) events.kind().ordinal() << 48) ^ ((long) events.target() << 24) ^ events.other());
        hash.add(events.number());
        if (events.content() instanceof Message message) {
            hash.add(MessageHash.of(message));
        }
    }

    private void dispatch() {
        long number = events.number();
        switch (events.kind()) {
            case FAULT -> faults.step(events.target(), number);
            case START -> {
                truth.disturbed(events.atNanos());
                world.start(target(), false);
            }
            case GONE -> {
                if (target().start == number) {
                    faults.gone(target());
                }
            }
            case REPORT -> {
                if (events.content() instanceof OperatorStreams.AgentMessage agentMessage) {
                    if (!operatorStreams.isDown()) {
                        operator.onMessage(events.target(), agentMessage);
                    }
                } else if (target().start == number) {
                    operatorStreams.attach(target());
                }
            }
            case ORDER -> {
                if (target().start == number && events.content() instanceof Input input) {
                    world.deliver(target(), input);
                } else if (target().start == number) {
                    operatorStreams.attach(target());
                }
            }
            case OPERATOR -> operator.check();
            case SAMPLE -> sampleJob(target(), events.atNanos());
            default -> transport.dispatch();
        }
    }

    private void sampleJob(SimMember member, long atNanos) {
        long epoch = roster().map(roster -> roster.groupEpoch().epoch()).orElse(0L);
        List<Sample.Connection> connections =
                ranks.isPresent() ? List.of() : job.orElseThrow().connections(member.index, epoch, atNanos);
        long localNanos = member.clock.local(atNanos);
        RankSample probed = ranks.map(all -> all.sample(member.index, epoch, atNanos, localNanos))
                .orElse(RankSample.NONE);
        if (truth.process(member.index) == GroundTruth.Process.RUNNING) {
            world.deliver(
                    member,
                    new Input.ApplicationSampled(
                            new Sample(localNanos, connections, Optional.empty(), Optional.empty(), probed)));
        }
        events.add(atNanos + SimJob.SAMPLE_NANOS, EventKind.SAMPLE, member.index, 0, 0);
    }

    private void sampleViews(long atNanos) {
        viewedNanos = atNanos;
        for (SimMember member : world.members) {
            if (truth.live(member.index) && member.machine.isPresent()) {
                Session session = member.machine.get().session();
                Optional<GroupView> view = member.machine.get().view(GROUP, member.clock.local(atNanos));
                view.ifPresent(v -> listeners.forEach(w -> w.viewed(atNanos, member.index, session, v)));
            }
        }
    }

    private SimMember target() {
        return world.members.get(events.target());
    }
}
