package dev.fusebox.agent.pod;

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

    /** A TCP connection to 127.0.0.1; succeeds if it is accepted. */
    public record TcpPort(int port) implements Kind {
        public TcpPort {
            RangeCheck.check("port of the application check", port, 1, 65_535);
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
