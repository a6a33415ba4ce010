package dev.fusebox.operator.kubernetes.readers;

import com.google.protobuf.ByteString;
import dev.fusebox.api.v1alpha1.ApplicationSpec;
import dev.fusebox.proto.v1.ApplicationCheck;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts {@code spec.detection.application} into the check that is sent to agents. Pure. */
final class ApplicationSpecReader {
    private static final Pattern ONE_BYTE = Pattern.compile("[\\t\\n\\r -\\[\\]-~]|\\\\[0nr\\\\]|\\\\x[0-9a-fA-F]{2}");

    private ApplicationSpecReader() {}

    /**
     * Returns the check, if one is configured.
     *
     * @throws IllegalArgumentException unless the spec has exactly one valid check; the message says what to change
     */
    static Optional<ApplicationCheck> check(@Nullable ApplicationSpec spec) {
        if (spec == null) {
            return Optional.empty();
        }
        long kinds = Stream.of(
                        Optional.ofNullable(spec.httpGet),
                        Optional.ofNullable(spec.tcpSocket),
                        Optional.ofNullable(spec.grpc),
                        Optional.ofNullable(spec.progress))
                .filter(Optional::isPresent)
                .count();
        require(kinds == 1, "needs exactly one of httpGet, tcpSocket, grpc and progress");
        require(
                spec.periodMilliseconds != null && spec.timeoutMilliseconds != null && spec.failureThreshold != null,
                "needs periodMilliseconds, timeoutMilliseconds and failureThreshold");
        require(
                spec.progress != null || spec.timeoutMilliseconds <= spec.periodMilliseconds,
                "needs a timeoutMilliseconds of at most periodMilliseconds");
        ApplicationCheck.Builder check = ApplicationCheck.newBuilder()
                .setPeriodMilliseconds(spec.periodMilliseconds)
                .setTimeoutMilliseconds(Math.min(spec.timeoutMilliseconds, spec.periodMilliseconds))
                .setFailureThreshold(spec.failureThreshold);
        if (spec.httpGet != null) {
            require(spec.httpGet.path != null, "needs a path in httpGet");
            check.setHttpGet(ApplicationCheck.HttpGet.newBuilder()
                    .setPath(spec.httpGet.path)
                    .setPort(port(spec.httpGet.port)));
        } else if (spec.tcpSocket != null) {
            readTcp(spec.tcpSocket, check);
        } else if (spec.grpc != null) {
            check.setGrpcPort(port(spec.grpc.port));
        } else {
            check.setProgress(true);
        }
        return Optional.of(check.build());
    }

    private static void readTcp(ApplicationSpec.TcpSocket tcp, ApplicationCheck.Builder check) {
        check.setTcpPort(port(tcp.port));
        if (tcp.send != null) {
            require(tcp.expect != null, "needs expect beside send in tcpSocket");
            check.setTcpSend(bytes(tcp.send));
        }
        if (tcp.expect != null) {
            for (String alternative : tcp.expect.split("\\|", -1)) {
                check.addTcpExpect(bytes(alternative));
            }
        }
    }

    /** Returns the bytes that a text with escapes stands for. */
    private static ByteString bytes(String text) {
        require(!text.isEmpty(), "needs some text in send, and in each alternative of expect");
        ByteString.Output bytes = ByteString.newOutput();
        Matcher next = ONE_BYTE.matcher(text);
        for (int at = 0; at < text.length(); at = next.end()) {
            require(next.region(at, text.length()).lookingAt(), "needs ASCII text and valid escapes in tcpSocket");
            String written = next.group();
            bytes.write(
                    switch (written) {
                        case "\\0" -> 0;
                        case "\\n" -> '\n';
                        case "\\r" -> '\r';
                        default -> written.startsWith("\\x") ? Integer.parseInt(written, 2, 4, 16) : written.charAt(0);
                    });
        }
        return bytes.toByteString();
    }

    private static int port(@Nullable Integer port) {
        if (port == null) {
            throw new IllegalArgumentException("spec.detection.application needs a port");
        }
        return port;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("spec.detection.application " + otherwise);
        }
    }
}
