package dev.fusebox.agent.sensor;

import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractEventExecutor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Hands the agent one {@link Sample} a second. A thread of its own waits for the sensor, so the loop never does. */
public final class ApplicationSampler {
    /** Samples are 0.95 to 1.05 s apart, so that they do not always meet a job in the same phase of its step. */
    private static final long MIN_PAUSE_MILLIS = 950;

    private static final long JITTER_MILLIS = 100;
    private static final long DEADLINE_SECONDS = 30;

    private final MemberId self;
    private final ConnectionSensor sensor;
    private final Clients clients;
    private final EventLoop eventLoop;
    private final Supplier<List<Roster>> currentRosters;
    private final Consumer<Input> inputs;
    private final Supplier<Optional<Sample.Step>> newStep;
    private final Supplier<RankSample> ranks;
    private final RandomGenerator random;
    private volatile List<Roster> rosters = List.of();
    private volatile Set<Integer> storePorts = Set.of();
    /** Whether a sample waits for the loop. No further one is taken until then. */
    private volatile boolean pending;

    private volatile boolean wantsClient;
    private boolean sampled;

    /** Learns when a client from outside the group last sent the application data. Called on the loop's thread. */
    public interface Clients {
        /** Returns whether the next sample should look for clients, which costs a search of all sockets. */
        boolean needsClients();

        void clientSent(long atNanos);
    }

    /**
     * Creates a sampler that uses the program in the system property {@code fusebox.sensor}, if there is one.
     *
     * @param newStep returns the step that was reported since its previous call; called on the loop's thread
     * @param ranks returns the latest report about the ranks; called on the loop's thread
     */
    public ApplicationSampler(
            MemberId self,
            EventLoop eventLoop,
            Supplier<List<Roster>> currentRosters,
            Consumer<Input> inputs,
            Supplier<Optional<Sample.Step>> newStep,
            Supplier<RankSample> ranks,
            Clients clients,
            RandomGenerator random) {
        this.self = self;
        this.clients = clients;
        this.sensor = new ConnectionSensor(
                self, Optional.ofNullable(System.getProperty("fusebox.sensor")).map(Path::of), random);
        this.eventLoop = eventLoop;
        this.currentRosters = currentRosters;
        this.inputs = inputs;
        this.newStep = newStep;
        this.ranks = ranks;
        this.random = random;
    }

    /** Samples until the process ends. */
    public void start() {
        // Without its rosters, the first sample of a restarted agent would show a server without connections.
        pending = true;
        eventLoop.execute(() -> {
            rosters = currentRosters.get();
            pending = false;
        });
        Thread.ofPlatform().name("fusebox-sensor").daemon().start(this::run);
        eventLoop.scheduleWithFixedDelay(this::enforceDeadline, DEADLINE_SECONDS, DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    private void run() {
        try {
            while (!eventLoop.isShuttingDown()) {
                Thread.sleep(MIN_PAUSE_MILLIS + random.nextLong(JITTER_MILLIS));
                if (!pending) {
                    SensorClient.Reading reading = sensor.read(rosters, storePorts, wantsClient);
                    long atNanos = System.nanoTime();
                    pending = true;
                    submit(() -> deliver(reading, atNanos));
                }
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waking the loop costs more than a sample does, so the task waits for the next heartbeat if that is near. */
    private void submit(Runnable task) {
        List<Roster> current = rosters;
        boolean wakesSoon = !current.isEmpty()
                && current.get(0).size() > 1
                && current.get(0).detection().intervalNanos() <= DetectionSettings.DEFAULTS.intervalNanos();
        if (wakesSoon && eventLoop instanceof AbstractEventExecutor executor) {
            executor.lazyExecute(task);
        } else {
            eventLoop.execute(task);
        }
    }

    private void deliver(SensorClient.Reading reading, long atNanos) {
        pending = false;
        sampled = true;
        rosters = currentRosters.get();
        RankSample reported = ranks.get();
        storePorts = reported.command().storePorts();
        List<Sample.Connection> toMembers = new ArrayList<>();
        for (Sample.Connection connection : reading.connections()) {
            if (connection.peer().equals(self)) {
                clients.clientSent(atNanos - TimeUnit.MILLISECONDS.toNanos(connection.receivedAgoMillis()));
            } else {
                toMembers.add(connection);
            }
        }
        inputs.accept(new Input.ApplicationSampled(
                new Sample(atNanos, toMembers, reading.obstacle(), newStep.get(), reported)));
        wantsClient = clients.needsClients();
    }

    private void enforceDeadline() {
        if (!sampled) {
            sensor.stop();
        }
        sampled = false;
    }
}
