package dev.fusebox.agent.sensor;

import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.roster.MemberId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Speaks with one sensor process, in the format that {@code run/cmd/sensor/main.go} describes. Blocks; not thread-safe. */
final class SensorClient {
    private static final int SAME_ADDRESSES = 0;
    private static final int WITH_CLIENT = 0xffff;
    private static final int ADDRESS_BYTES = 16;
    private static final int CONNECTION_BYTES = 44;
    private static final List<Progress.State> OBSTACLES = List.of(
            Progress.State.SENSOR_UNAVAILABLE, Progress.State.SERVICE_MESH, Progress.State.TOO_MANY_CONNECTIONS);

    private final DataInputStream answers;
    private final DataOutputStream requests;
    private List<Endpoint> sent = List.of();

    /** A member, and the address of its agent. */
    record Endpoint(MemberId member, InetSocketAddress address) {}

    /** The connections, or why they cannot be read. */
    record Reading(List<Sample.Connection> connections, Optional<Progress.State> obstacle) {
        static Reading failed(Progress.State obstacle) {
            return new Reading(List.of(), Optional.of(obstacle));
        }
    }

    SensorClient(InputStream answers, OutputStream requests) {
        this.answers = new DataInputStream(answers);
        this.requests = new DataOutputStream(requests);
    }

    /** Lets the next reading also have the connection of the latest client, with this member as its peer. */
    void askForClient() throws IOException {
        requests.writeShort(WITH_CLIENT);
    }

    /** Reads the connections between the first endpoint, which is this member, and the others, except at those ports. */
    Reading read(List<Endpoint> endpoints, Set<Integer> ignoredPorts) throws IOException {
        request(endpoints);
        int status = answers.readUnsignedShort();
        byte[] records = new byte[answers.readUnsignedShort() * CONNECTION_BYTES];
        answers.readFully(records);
        if (status > 0) {
            return Reading.failed(OBSTACLES.get(status - 1));
        }
        List<Sample.Connection> connections = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(records); in.hasRemaining(); ) {
            Sample.Connection connection = new Sample.Connection(
                    in.getLong(),
                    endpoints.get(in.getChar()).member(),
                    Integer.toUnsignedLong(in.getInt()),
                    Integer.toUnsignedLong(in.getInt()),
                    in.getLong(),
                    in.getLong(),
                    Integer.toUnsignedLong(in.getInt()),
                    in.get() != 0,
                    in.get() != 0);
            int localPort = in.getChar();
            int remotePort = in.getChar();
            if (!ignoredPorts.contains(localPort) && !ignoredPorts.contains(remotePort)) {
                connections.add(connection);
            }
        }
        return new Reading(connections, Optional.empty());
    }

    private void request(List<Endpoint> endpoints) throws IOException {
        if (endpoints.equals(sent)) {
            requests.writeShort(SAME_ADDRESSES);
        } else {
            requests.writeShort(endpoints.size());
            for (Endpoint endpoint : endpoints) {
                byte[] address = endpoint.address().getAddress().getAddress();
                if (address.length < ADDRESS_BYTES) {
                    // The prefix of an IPv4-mapped address.
                    requests.writeLong(0);
                    requests.writeInt(0xffff);
                }
                requests.write(address);
                requests.writeShort(endpoint.address().getPort());
            }
        }
        requests.flush();
        sent = endpoints;
    }
}
