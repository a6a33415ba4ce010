package dev.fusebox.agent.sensor;

import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;

/**
 * Reads the application's connections to other members. Starts the sensor process when it is first needed, and again
 * after a failure; the process ends with the agent, when its input closes. Blocks; only {@link #stop} is thread-safe.
 */
final class ConnectionSensor {
    private static final Logger LOG = Logger.getLogger(ConnectionSensor.class.getName());
    private static final int MAX_BACKOFF_SAMPLES = 300;

    private final MemberId self;
    private final Optional<Path> program;
    private final RandomGenerator random;
    private volatile Optional<Process> process = Optional.empty();
    private Optional<SensorClient> client = Optional.empty();
    private List<Roster> rosters = List.of();
    private List<SensorClient.Endpoint> endpoints = List.of();
    private boolean sharedAddress;
    private int backoffSamples = 1;
    private int samplesToSkip;

    ConnectionSensor(MemberId self, Optional<Path> program, RandomGenerator random) {
        this.self = self;
        this.program = program;
        this.random = random;
    }

    /** For withClient, see {@link SensorClient#askForClient}. */
    SensorClient.Reading read(List<Roster> current, Set<Integer> ignoredPorts, boolean withClient) {
        if (!current.equals(rosters)) {
            findEndpoints(current);
        }
        if (endpoints.size() < 2) {
            return new SensorClient.Reading(List.of(), Optional.empty());
        }
        if (sharedAddress) {
            return SensorClient.Reading.failed(Progress.State.SHARED_ADDRESS);
        }
        if (samplesToSkip > 0) {
            samplesToSkip--;
        } else if (program.isPresent()) {
            try {
                SensorClient sensor = client(program.get());
                if (withClient) {
                    sensor.askForClient();
                }
                return sensor.read(endpoints, ignoredPorts);
            } catch (IOException | IndexOutOfBoundsException failure) {
                stop();
                client = Optional.empty();
                backoffSamples = Math.min(MAX_BACKOFF_SAMPLES, 2 * backoffSamples);
                samplesToSkip = backoffSamples + random.nextInt(backoffSamples);
                LOG.warning("the sensor " + program.get() + " failed (" + failure + "): it is started again in "
                        + samplesToSkip + " s; until then only step numbers show a hang");
            }
        }
        return SensorClient.Reading.failed(Progress.State.SENSOR_UNAVAILABLE);
    }

    /** Kills the process, which makes a blocked {@link #read} fail. */
    void stop() {
        process.ifPresent(running -> running.toHandle().destroyForcibly());
    }

    private SensorClient client(Path file) throws IOException {
        if (client.isEmpty()) {
            ProcessBuilder builder = new ProcessBuilder(file.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().clear();
            // Go's memory grows with the number of processors.
            builder.environment().put("GOMAXPROCS", "1");
            Process started = builder.start();
            process = Optional.of(started);
            client = Optional.of(new SensorClient(started.getInputStream(), started.getOutputStream()));
        }
        return client.get();
    }

    private void findEndpoints(List<Roster> current) {
        SequencedMap<MemberId, SensorClient.Endpoint> found = new LinkedHashMap<>();
        Set<InetAddress> addresses = new HashSet<>();
        for (Roster roster : current) {
            for (RosterMember member : roster.members()) {
                PeerAddress.parse(member.address()).ifPresent(address -> {
                    found.put(member.id(), new SensorClient.Endpoint(member.id(), address.socket()));
                    addresses.add(address.socket().getAddress());
                });
            }
        }
        SensorClient.Endpoint own = found.get(self);
        if (own == null) {
            found.clear();
        } else {
            found.putFirst(self, own);
        }
        rosters = current;
        endpoints = List.copyOf(found.values());
        sharedAddress = addresses.size() < endpoints.size();
    }
}
