package dev.fusebox.agent.pod;

import java.util.List;

/**
 * The settings of an application check: {@code FailureGroup.spec.detection.application}.
 *
 * @param kind the kind of check
 * @param periodMilliseconds interval between attempts, 100 to 3600000; for progress, the longest time between reports
 * @param timeoutMilliseconds timeout of an attempt: 10 to the period, at most 60000; not used for progress
 * @param failureThreshold consecutive failed attempts that make a failure, 1 to 100
 */
public record ApplicationCheck(Kind kind, int periodMilliseconds, int timeoutMilliseconds, int failureThreshold) {
    public ApplicationCheck {
        RangeCheck.check("period of the application check", periodMilliseconds, 100, 3_600_000);
        RangeCheck.check(
                "timeout of the application check", timeoutMilliseconds, 10, Math.min(60_000, periodMilliseconds));
        RangeCheck.check("failure threshold of the application check", failureThreshold, 1, 100);
    }

    /** The kind of check. */
    public sealed interface Kind {}

    /**
     * A GET on 127.0.0.1; succeeds with status 200 to 399.
     *
     * @param path with query, printable ASCII without spaces, begins with a slash, at most 1024 characters
     */
    public record HttpGet(String path, int port) implements Kind {
        private static final int MAX_PATH_LENGTH = 1_024;

        public HttpGet {
            boolean printable = path.chars().allMatch(c -> c > ' ' && c <= '~');
            if (!path.startsWith("/") || path.length() > MAX_PATH_LENGTH || !printable) {
                throw new IllegalArgumentException("path of the application check must be printable and begin with /");
            }
            RangeCheck.check("port of the application check", port, 1, 65_535);
        }
    }

    /**
     * A TCP connection to 127.0.0.1. Each character of the texts stands for one byte, as in ISO 8859-1.
     *
     * @param send what is sent once the connection is open, at most 1024 bytes
     * @param expect the answer must contain one of these, which have at most 1024 bytes together; without any, an
     *     accepted connection succeeds
     */
    public record TcpPort(int port, String send, List<String> expect) implements Kind {
        private static final int MAX_BYTES = 1_024;

        public TcpPort {
            RangeCheck.check("port of the application check", port, 1, 65_535);
            RangeCheck.check("bytes that the application check sends", send.length(), 0, MAX_BYTES);
            if (expect.stream().anyMatch(String::isEmpty)
                    || String.join("", expect).length() > MAX_BYTES) {
                throw new IllegalArgumentException("the application check must expect 1 to 1024 bytes");
            }
            expect = List.copyOf(expect);
        }

        /** A bare connection. */
        public TcpPort(int port) {
            this(port, "", List.of());
        }

        /** The texts may hold a password, or bytes that do not belong in a log. */
        @Override
        public String toString() {
            return "TcpPort[port=" + port + "]";
        }
    }

    /** A call to {@code grpc.health.v1.Health} on 127.0.0.1; succeeds with SERVING. */
    public record GrpcPort(int port) implements Kind {
        public GrpcPort {
            RangeCheck.check("port of the application check", port, 1, 65_535);
        }
    }

    /** The application reports progress itself. Enforced from its first report. */
    public record Progress() implements Kind {}
}
