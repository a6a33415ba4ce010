package dev.fusebox.operator.workload;

import java.util.List;

/**
 * A workload's own limit on replaced pods.
 *
 * @param survived how many replacements a new run survives in the worst case
 * @param why whole sentences that name the setting, and what the user can do
 */
record ReplacementLimit(long survived, String why) {
    /** The exit code of a container that is killed, as for its memory under cgroup v2. */
    static final int KILLED = 137;

    /** Those of a container that the kubelet ends with SIGKILL or SIGTERM. */
    static final List<Integer> EXIT_CODES = List.of(KILLED, 143);
}
