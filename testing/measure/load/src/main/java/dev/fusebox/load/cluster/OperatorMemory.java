package dev.fusebox.load.cluster;

import java.util.List;

/** The operator's memory, as a multiple of the chart's default limit. */
record OperatorMemory(int factor) {
    private static final int AGENTS = 5_000;
    private static final int LIMIT_MEBIBYTES = 384;
    private static final int HEAP_MEBIBYTES = 160;
    private static final int DIRECT_MEBIBYTES = 64;

    /** Returns the limit that the docs state for that many agents. */
    static OperatorMemory of(int agents) {
        return new OperatorMemory(Math.ceilDiv(agents, AGENTS));
    }

    int limitMebibytes() {
        return factor * LIMIT_MEBIBYTES;
    }

    /** Returns the options that {@code run/cmd/start} adds for this limit. */
    List<String> javaOptions() {
        return factor == 1
                ? List.of()
                : List.of(
                        "-Xmx" + factor * HEAP_MEBIBYTES + "m",
                        "-XX:MaxDirectMemorySize=" + factor * DIRECT_MEBIBYTES + "m");
    }
}
