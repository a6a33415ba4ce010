package dev.fusebox.agent;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import dev.fusebox.agent.roster.RosterFile;
import dev.fusebox.agent.roster.RosterFileException;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Turns the command line and the environment into {@link AgentOptions}. */
final class AgentOptionsParser {
    private static final int DEFAULT_PEER_PORT = 7946;
    private static final int DEFAULT_LOCAL_PORT = 7117;
    private static final int DEFAULT_HEALTH_PORT = 7118;

    private final CommandLineArguments arguments;

    AgentOptionsParser(CommandLineArguments arguments) {
        this.arguments = arguments;
    }

    /** Returns the validated options. */
    AgentOptions options(Map<String, String> environment) throws UsageException {
        Optional<String> roster = arguments.value("roster");
        Optional<String> operator = arguments.value("operator");
        if (roster.isPresent() && arguments.has("tls") == arguments.has("insecure")) {
            throw new UsageException(
                    "--roster needs either --tls DIR or, for plain text on a network that you trust, --insecure");
        }
        if (roster.isEmpty() && arguments.has("tls")) {
            throw new UsageException("--tls needs --roster: with --operator, the operator issues the certificates");
        }
        if (roster.isPresent() == operator.isPresent()) {
            throw new UsageException("either --operator HOST:PORT or --roster FILE is needed");
        }
        return roster.isPresent() ? fromFile(path(roster.get())) : fromOperator(operator.orElseThrow(), environment);
    }

    private AgentOptions fromFile(Path file) throws UsageException {
        Optional<String> self = arguments.value("self");
        if (self.isEmpty()) {
            throw new UsageException("--roster needs --self ID, the id of this member in the roster");
        }
        MemberId id = memberId("--self", self.get());
        Roster roster;
        try {
            roster = RosterFile.read(file, id);
        } catch (RosterFileException wrong) {
            throw new UsageException(String.valueOf(wrong.getMessage()));
        }
        InetSocketAddress own = PeerAddress.parse(
                        roster.member(id).orElseThrow().address())
                .orElseThrow()
                .socket();
        return new AgentOptions(
                id,
                new AgentOptions.FromFile(
                        file,
                        roster,
                        arguments.has("tls")
                                ? Optional.of(path(arguments.value("tls").orElseThrow()))
                                : Optional.empty()),
                Optional.of(own.getAddress()),
                port("peer-port", own.getPort()),
                port("local-port", DEFAULT_LOCAL_PORT),
                port("health-port", DEFAULT_HEALTH_PORT),
                folder("state-dir", Optional.empty()),
                folder("files-dir", Optional.empty()),
                arguments.has("restart-in-place"),
                arguments.has("events"),
                arguments.has("local-prestop"));
    }

    private AgentOptions fromOperator(String operator, Map<String, String> environment) throws UsageException {
        if (arguments.has("self")) {
            throw new UsageException("--self needs --roster: with --operator, FUSEBOX_POD_UID identifies this member");
        }
        String address = hostAndPort(operator);
        String uid = environment.getOrDefault("FUSEBOX_POD_UID", "");
        if (uid.isEmpty()) {
            throw new UsageException("--operator needs FUSEBOX_POD_UID in the environment: set it from metadata.uid");
        }
        return new AgentOptions(
                memberId("FUSEBOX_POD_UID", uid),
                new AgentOptions.FromOperator(
                        address,
                        new PodAgentInfo.Pod(
                                environment.getOrDefault("FUSEBOX_POD_NAME", ""),
                                environment.getOrDefault("FUSEBOX_NAMESPACE", ""),
                                environment.getOrDefault("FUSEBOX_NODE", "")),
                        arguments.has("insecure")
                                ? Optional.empty()
                                : Optional.of(
                                        path(arguments.value("identity-dir").orElse("/var/run/secrets/fusebox.dev")))),
                podAddress(environment.getOrDefault("FUSEBOX_POD_IP", "")),
                port("peer-port", DEFAULT_PEER_PORT),
                port("local-port", DEFAULT_LOCAL_PORT),
                port("health-port", DEFAULT_HEALTH_PORT),
                folder("state-dir", Optional.of("/var/lib/fusebox")),
                folder("files-dir", Optional.of("/var/run/fusebox")),
                arguments.has("restart-in-place"),
                arguments.has("events"),
                arguments.has("local-prestop"));
    }

    private static Optional<InetAddress> podAddress(String address) throws UsageException {
        if (address.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddresses.forString(address));
        } catch (IllegalArgumentException wrong) {
            throw new UsageException("FUSEBOX_POD_IP is not an IP address: \"" + address + "\"");
        }
    }

    private static String hostAndPort(String address) throws UsageException {
        try {
            HostAndPort parts = HostAndPort.fromString(address);
            if (parts.hasPort() && !parts.getHost().isEmpty() && parts.getPort() > 0) {
                return parts.toString();
            }
        } catch (IllegalArgumentException wrong) {
            // Falls through to the same message as for a missing port.
        }
        throw new UsageException("--operator must be HOST:PORT, not \"" + address + "\"");
    }

    private static MemberId memberId(String name, String value) throws UsageException {
        if (!PrintableText.isPlain(value)) {
            throw new UsageException(name + " has control characters: use letters, digits and dashes");
        }
        try {
            return new MemberId(value);
        } catch (IllegalArgumentException wrong) {
            throw new UsageException(name + ": " + wrong.getMessage());
        }
    }

    private int port(String option, int otherwise) throws UsageException {
        Optional<String> value = arguments.value(option);
        if (value.isEmpty()) {
            return otherwise;
        }
        Integer port = Ints.tryParse(value.get());
        if (port == null || port < 0 || port > 65_535) {
            throw new UsageException("--" + option + " must be 0 to 65535, not " + value.get());
        }
        return port;
    }

    private static Path path(String value) throws UsageException {
        try {
            return Path.of(value);
        } catch (InvalidPathException wrong) {
            throw new UsageException("invalid path: " + wrong.getMessage());
        }
    }

    private Optional<Path> folder(String option, Optional<String> otherwise) throws UsageException {
        Optional<String> value = arguments.value(option).or(() -> otherwise);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        Path folder = path(value.get());
        try {
            Files.createDirectories(folder);
        } catch (IOException failure) {
            throw new UsageException(
                    "--" + option + " " + folder + " cannot be created: mount a writable folder there");
        }
        if (!Files.isWritable(folder)) {
            throw new UsageException("--" + option + " " + folder + " is not writable: mount a writable folder there");
        }
        return Optional.of(folder);
    }
}
