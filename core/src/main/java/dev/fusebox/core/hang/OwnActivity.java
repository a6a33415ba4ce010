package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Condenses one member's samples of one epoch into its {@link Activity}. Not thread-safe. */
public final class OwnActivity {
    /** Samples with work traffic after which the traffic is more than a program's start. */
    private static final int STEADY_TRAFFIC_SAMPLES = 8;

    private static final int STEADY_STEP_SAMPLES = 3;
    /** A connection that was silent for this long before the member's last send has no part in the current step. */
    private static final long STEP_WINDOW_MILLIS = 2_000;

    /** Training sends and receives in this many samples each. A job's start gathers or hands out data, one way. */
    private static final int EXCHANGE_SAMPLES = 3;
    /** A direction with less than this fraction of the other one's bytes carries only requests or receipts. */
    private static final int EXCHANGE_DIVISOR = 10;
    /** Traffic in this many samples is the job's work, even if it goes one way. */
    private static final int LASTING_TRAFFIC_SAMPLES = 300;

    private static final long NEVER_MILLIS = Integer.MAX_VALUE;

    private final MemberId self;
    private final OwnRanks ranks = new OwnRanks();
    private final WorkStart workStart = new WorkStart();
    private OptionalLong firstSampleNanos = OptionalLong.empty();
    private Map<Long, ConnectionHistory> connections = Map.of();
    private long busiestBytes;
    private long trafficSamples;
    private long stepSamples;
    private long sendingSamples;
    private long receivingSamples;
    /** Whether the ranks have moved well after the last traffic and step. */
    private boolean ranksWentOn;

    private Optional<Sample.Step> step = Optional.empty();
    private long sampledNanos;
    private boolean progressed;
    private long idleMillis;
    private long sentAgoMillis;
    private Activity.Role role = Activity.Role.WAITS;
    private boolean unread;

    public OwnActivity(MemberId self) {
        this.self = self;
    }

    /**
     * Processes a sample. Only connections to members of the roster count, and no side groups.
     *
     * @param ranksRead whether every rank's probe reads its operations; traffic then counts for nothing
     */
    public void update(Sample sample, Roster roster, List<String> sideGroups, boolean ranksRead) {
        sampledNanos = sample.atNanos();
        firstSampleNanos = OptionalLong.of(firstSampleNanos.orElse(sampledNanos));
        track(ranksRead ? List.of() : sample.connections(), roster);
        measureWork();
        findRole();
        ranks.update(sample.ranks(), sideGroups, sampledNanos);

        if (progressed || ranks.haveJustMoved()) {
            workStart.onProgress(Nanos.toMillis(sampledNanos));
        }
        if (sample.step().filter(this::isNew).isPresent()) {
            step = sample.step();
            stepSamples++;
            workStart.onStep(Nanos.toMillis(sampledNanos));
            progressed = true;
        }
        if (step.isPresent()) {
            long stepAgoMillis =
                    Math.max(0, Nanos.toMillis(sampledNanos - step.get().atNanos()));
            idleMillis = Math.min(idleMillis, stepAgoMillis);
            sentAgoMillis = Math.min(sentAgoMillis, stepAgoMillis);
        }

        ranksWentOn = ranks.idleMillis() + STEP_WINDOW_MILLIS < idleMillis;
        idleMillis = Math.min(idleMillis, ranks.idleMillis());
    }

    private boolean isNew(Sample.Step reported) {
        return step.isEmpty()
                || step.get().number() != reported.number()
                || step.get().changes() != reported.changes();
    }

    /** Returns the report about the latest sample. */
    public Activity report(PauseHistory pauses, Diagnosis diagnosis, long nowNanos) {
        return new Activity(
                self,
                signal(),
                Math.max(0, Nanos.toMillis(nowNanos - sampledNanos)),
                progressed ? 0 : idleMillis,
                sentAgoMillis,
                role,
                unread,
                step.isPresent() ? OptionalLong.of(step.get().number()) : OptionalLong.empty(),
                pauses,
                diagnosis,
                step.map(Sample.Step::beforeReset).orElse(0L),
                hasOnlyStartTraffic(),
                ranks.activity(),
                vitals());
    }

    /** Progress is a sign of life, and so is the beginning of the epoch. */
    private Vitals vitals() {
        long epochMillis = Nanos.toMillis(sampledNanos - firstSampleNanos.orElse(sampledNanos));
        return new Vitals(
                progressed ? 0 : Math.min(ranks.lifelessMillis(), Math.min(idleMillis, epochMillis)),
                ranks.raisedTimeoutMillis(),
                workStart.workingMillis(Nanos.toMillis(sampledNanos)),
                ranks.lifeSign());
    }

    /** Returns whether the command's signs of life are watched, which begins before it has ranks. */
    public boolean isLifeWatched() {
        return ranks.isLifeWatched();
    }

    /** Returns whether there is anything to judge this member by. */
    public boolean hasEvidence() {
        return signal() != Activity.Signal.NONE || ranks.activity().isPresent();
    }

    private boolean hasOnlyStartTraffic() {
        return stepSamples < STEADY_STEP_SAMPLES
                && trafficSamples < LASTING_TRAFFIC_SAMPLES
                && Math.min(sendingSamples, receivingSamples) < EXCHANGE_SAMPLES;
    }

    private Activity.Signal signal() {
        if (ranksWentOn && step.isEmpty()) {
            // The job uses another transport, so its old traffic says nothing.
            return Activity.Signal.NONE;
        }
        if (trafficSamples >= STEADY_TRAFFIC_SAMPLES || stepSamples >= STEADY_STEP_SAMPLES) {
            return Activity.Signal.STEADY;
        }
        return trafficSamples + stepSamples > 0 ? Activity.Signal.NEW : Activity.Signal.NONE;
    }

    private void track(List<Sample.Connection> sampled, Roster roster) {
        Map<Long, ConnectionHistory> open = new HashMap<>();
        for (Sample.Connection connection : sampled) {
            if (roster.contains(connection.peer())) {
                ConnectionHistory known = connections.get(connection.id());
                ConnectionHistory history = known == null ? new ConnectionHistory(connection) : known;
                history.update(connection);
                open.put(connection.id(), history);
            }
        }
        for (ConnectionHistory before : connections.values()) {
            // The job ends or rearranges itself, and the silence that follows is no hang.
            if (before.carriesWork(busiestBytes)
                    && !open.containsKey(before.latest().id())) {
                trafficSamples = 0;
            }
        }
        connections = open;
        busiestBytes = 0;
        for (ConnectionHistory connection : open.values()) {
            busiestBytes = Math.max(busiestBytes, connection.bytesPerSample());
        }
    }

    private void measureWork() {
        long sentBytes = 0;
        long receivedBytes = 0;
        progressed = false;
        sentAgoMillis = NEVER_MILLIS;
        idleMillis = NEVER_MILLIS;
        for (ConnectionHistory connection : connections.values()) {
            if (connection.carriesWork(busiestBytes)) {
                progressed |= connection.moved();
                sentBytes += connection.sentBytes();
                receivedBytes += connection.receivedBytes();
                sentAgoMillis = Math.min(sentAgoMillis, connection.latest().sentAgoMillis());
                idleMillis = Math.min(idleMillis, silentMillis(connection.latest()));
            }
        }
        trafficSamples += progressed ? 1 : 0;
        sendingSamples += sentBytes > receivedBytes / EXCHANGE_DIVISOR ? 1 : 0;
        receivingSamples += receivedBytes > sentBytes / EXCHANGE_DIVISOR ? 1 : 0;
    }

    /** Applies the rule of direction. Light connections count too: a member may wait in a barrier or a broadcast. */
    private void findRole() {
        int sentLast = 0;
        int receivedLast = 0;
        int tied = 0;
        unread = false;
        for (ConnectionHistory connection : connections.values()) {
            connection.onWork(progressed || trafficSamples == 0);
            Sample.Connection now = connection.latest();
            boolean work = connection.carriesWork(busiestBytes);
            if (silentMillis(now) > sentAgoMillis + STEP_WINDOW_MILLIS || (!work && connection.isBackground())) {
                continue;
            }
            if (now.unread()) {
                unread |= work;
                receivedLast++;
            } else if (!connection.isTwoWay()) {
                // The direction of a one-way connection never changes. Only a full buffer shows that its sender waits.
                sentLast += now.unsent() ? 1 : 0;
            } else if (now.sentAgoMillis() == now.receivedAgoMillis()) {
                tied++;
            } else if (now.sentAgoMillis() < now.receivedAgoMillis()) {
                sentLast++;
            } else {
                receivedLast++;
            }
        }
        if (trafficSamples == 0 || sentLast > 0) {
            role = Activity.Role.WAITS;
        } else if (receivedLast > 0) {
            role = tied == 0 ? Activity.Role.BLOCKS : Activity.Role.WAITS;
        } else {
            role = tied == 1 ? Activity.Role.TIED : Activity.Role.WAITS;
        }
    }

    private static long silentMillis(Sample.Connection connection) {
        return Math.min(connection.sentAgoMillis(), connection.receivedAgoMillis());
    }
}
