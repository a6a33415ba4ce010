import dev.fusebox.agent.wire.PeerCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.PeerMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One job of real members with eight ranks each, in virtual time: start, training, a pause and a restart. Prints one row
 * of {@code ./fusebox measure coordinator}. Runs from source, so that it can use the classes of an earlier release.
 */
public final class LargeJob {
    private static final long MS = 1_000_000;
    private static final String GROUP = "jobs/train";
    private static final int RANKS = 8;
    private static final int HUNG_RANK = 77;
    private static final int WINDOW_MILLIS = 5_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
    private final Map<MemberId, Host> byId = new HashMap<>();
    private final List<Host> hosts = new ArrayList<>();
    private final Random random = new Random(1);
    private long nowNanos = 1_000 * MS;
    private long order;
    private long dials;
    private long intact;
    private long coordinatorNanos;
    private long pausedNanos = Long.MAX_VALUE;
    private long namedNanos;

    private record Event(long atNanos, long order, Runnable task) {}

    private LargeJob(int members) {
        Stream.generate(() -> new MemberId(new UUID(random.nextLong(), random.nextLong()).toString()))
                .limit(members)
                .sorted()
                .forEach(id -> {
                    hosts.add(new Host(id, hosts.size()));
                    byId.put(id, hosts.getLast());
                });
    }

    /** Takes the name of the row, and the number of members. */
    public static void main(String[] arguments) {
        new LargeJob(Integer.parseInt(arguments[1])).measure(arguments[0]);
    }

    private void measure(String name) {
        double atStart = form(1);
        hosts.forEach(host -> after(random.nextLong(1_000 * MS), host::sample));
        run(2 * WINDOW_MILLIS);
        double training = coordinatorPercent();
        pausedNanos = nowNanos;
        run(WINDOW_MILLIS);
        double pause = coordinatorPercent();
        String named = namedNanos == 0 ? "never" : (namedNanos - pausedNanos) / MS + " ms";
        hosts.getLast().take(new Input.EpochEnded(GROUP, 1, "a rank hangs"));
        run(500);
        double atRestart = form(2);
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f %% | %.1f %% | %s | %.1f | %.1f |%n",
                name,
                training,
                pause,
                named,
                atStart,
                atRestart);
    }

    /** Lets one window pass, and returns the coordinator's share of a core in it. */
    private double coordinatorPercent() {
        coordinatorNanos = 0;
        run(WINDOW_MILLIS);
        return 100.0 * coordinatorNanos / (WINDOW_MILLIS * MS);
    }

    /** Forms the epoch, and returns how many connections a member has opened or accepted since the last one formed. */
    private double form(long epoch) {
        Roster roster = roster(epoch);
        intact = 0;
        hosts.forEach(host -> after(random.nextLong(10 * MS), () -> host.take(new Input.RosterReceived(roster))));
        for (int round = 0; intact < hosts.size(); round++) {
            if (round == 200) {
                throw new IllegalStateException("epoch " + epoch + " is intact at only " + intact + " members");
            }
            run(100);
        }
        run(500);
        double each = 2.0 * dials / hosts.size();
        dials = 0;
        return each;
    }

    /** Returns the roster as the operator sends it: with a ring seed if the agent's release has that field. */
    private Roster roster(long epoch) {
        List<RosterMember> members = hosts.stream()
                .map(host -> new RosterMember(
                        host.id, "train-" + host.index, "h" + host.index + ":7946", "node" + host.index, "", 1))
                .toList();
        var wire = RosterCodec.encode(
                new Roster(new GroupEpoch(GROUP, epoch), 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false))
                .toBuilder();
        Optional.ofNullable(wire.getDescriptorForType().findFieldByName("ring_seed"))
                .ifPresent(field -> wire.setField(field, 1L));
        return RosterCodec.decode(wire.build());
    }

    private void after(long nanos, Runnable task) {
        events.add(new Event(nowNanos + nanos, order++, task));
    }

    private void run(long millis) {
        long endNanos = nowNanos + millis * MS;
        while (!events.isEmpty() && events.peek().atNanos() <= endNanos) {
            Event next = events.poll();
            nowNanos = next.atNanos();
            next.task().run();
        }
        nowNanos = endNanos;
    }

    /** A member with its streams and ranks. The first one has the lowest id, and so is the coordinator. */
    private final class Host {
        private final MemberId id;
        private final int index;
        private final Member member;
        private final Set<MemberId> streams = new HashSet<>();
        private long timerNanos = -1;
        private boolean advanceDue;

        Host(MemberId id, int index) {
            this.id = id;
            this.index = index;
            this.member = new Member(
                    MemberAuthenticator.insecure(id), PersistedState.NONE, new SplittableRandom(index), nowNanos);
            member.start();
        }

        private <T> T timed(Supplier<T> work) {
            if (index > 0) {
                return work.get();
            }
            long before = THREADS.getCurrentThreadCpuTime();
            T result = work.get();
            coordinatorNanos += THREADS.getCurrentThreadCpuTime() - before;
            return result;
        }

        /** Inputs within a millisecond share one check of the deadlines, as in the agent's loop. */
        void take(Input input) {
            timed(() -> member.receive(input, nowNanos)).forEach(this::carryOut);
            if (!advanceDue) {
                advanceDue = true;
                after(MS, this::advance);
            }
        }

        private void advance() {
            advanceDue = false;
            timed(() -> member.advance(nowNanos)).forEach(this::carryOut);
            long dueNanos = member.nextDeadlineNanos();
            if (dueNanos != timerNanos && dueNanos < nowNanos + 1_000_000 * MS) {
                timerNanos = dueNanos;
                after(dueNanos - nowNanos, () -> {
                    if (timerNanos == dueNanos) {
                        advance();
                    }
                });
            }
        }

        private void receive(MemberId from, Message message) {
            if (streams.contains(from)) {
                take(new Input.Received(
                        from, index == 0 && message instanceof Message.ActivityReports ? decoded(message) : message));
            }
        }

        private Message decoded(Message message) {
            byte[] wire = PeerCodec.encode(message).toByteArray();
            return timed(() -> {
                try {
                    return PeerCodec.decode(PeerMessage.parseFrom(wire)).orElseThrow();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }

        private void carryOut(Effect effect) {
            switch (effect) {
                case Effect.Send send -> after(MS / 4, () -> byId.get(send.to()).receive(id, send.message()));
                case Effect.Dial dial -> after(20 * MS, () -> connect(byId.get(dial.peer())));
                case Effect.Drop drop -> disconnect(byId.get(drop.peer()));
                case Effect.ConnectProbe probe -> accept(probe.subject(), probe.nonce());
                case Effect.SendFreshProbe probe ->
                    accept(probe.query().subject(), probe.query().nonce());
                case Effect.Notify(Notice.FuseIntact notice) -> intact++;
                case Effect.Notify(Notice.HangDetected notice) when namedNanos == 0 -> namedNanos = nowNanos;
                default -> {}
            }
        }

        private void accept(MemberId subject, long nonce) {
            after(MS / 2, () -> take(new Input.FreshProbeAccepted(subject, nonce)));
        }

        private void connect(Host other) {
            dials++;
            streams.add(other.id);
            other.streams.add(id);
            take(new Input.StreamOpened(other.id));
            other.take(new Input.StreamOpened(id));
        }

        private void disconnect(Host other) {
            if (streams.remove(other.id)) {
                after(MS / 4, () -> {
                    if (other.streams.remove(id)) {
                        other.take(new Input.StreamClosed(id));
                    }
                });
            }
        }

        void sample() {
            List<RankSample.Entry> entries = new ArrayList<>();
            for (int rank = RANKS * index; rank < RANKS * (index + 1); rank++) {
                entries.add(entry(rank, Math.max(0, (nowNanos - pausedNanos) / MS)));
            }
            RankSample ranks = new RankSample(nowNanos, RANKS * hosts.size(), 0, entries);
            take(new Input.ApplicationSampled(
                    new Sample(nowNanos, List.of(), Optional.empty(), Optional.empty(), ranks)));
            after((950 + random.nextInt(100)) * MS, this::sample);
        }

        private RankSample.Entry entry(int rank, long stillMillis) {
            RankProcess.State paused = rank == HUNG_RANK ? RankProcess.State.WORKING : RankProcess.State.WAITING;
            RankProcess.State state = stillMillis < 1_000 ? RankProcess.State.MOVING : paused;
            RankProcess.Operation operation = state == RankProcess.State.WAITING
                    ? new RankProcess.Operation("all_reduce", "default_pg", RANKS * hosts.size(), 4711, "4096x4096")
                    : RankProcess.Operation.NONE;
            RankProcess process = new RankProcess(
                    rank,
                    100 + rank % RANKS,
                    state,
                    stillMillis,
                    "/workspace/project/training/loop.py:412",
                    operation,
                    RankProcess.Operation.NONE);
            return new RankSample.Entry(process, Map.of("default_pg", stillMillis), stillMillis);
        }
    }
}
