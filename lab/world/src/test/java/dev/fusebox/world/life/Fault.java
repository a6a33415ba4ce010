package dev.fusebox.world.life;

import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.Slowness;
import java.util.Locale;
import java.util.Optional;

/**
 * One fault of a trace. Times are seconds from the start of the life.
 *
 * @param end when its server is repaired, or its outage is over
 * @param reboots whether the repair ends with a new boot
 * @param slowness present for a slow node
 */
record Fault(Kind kind, int server, int start, int end, boolean reboots, Optional<Slowness> slowness) {
    Fault(Kind kind, int server, int start, int end, boolean reboots) {
        this(kind, server, start, end, reboots, Optional.empty());
    }

    Fault endingAt(int at) {
        return new Fault(kind, server, start, at, reboots, slowness);
    }

    /** How a fault shows. */
    enum Kind {
        GPU_RAISES(NodeDefect.GPU_RAISES),
        GPU_ABORTS(NodeDefect.GPU_ABORTS),
        GPU_HANGS(NodeDefect.GPU_HANGS),
        GPU_LOST(NodeDefect.GPU_LOST),
        DEAD_LINK(NodeDefect.DEAD_LINK),
        SLOW_NODE,
        LOST_NODE,
        DRAIN,

        // These hit a rank once, and leave its server sound.
        CRASH,
        HANG,
        OUT_OF_MEMORY,

        // These concern no server.
        STORAGE_OUTAGE,
        OPERATOR_OUTAGE,
        LEADER_LOST;

        @SuppressWarnings("ImmutableEnumChecker") // An Optional of an enum.
        final Optional<NodeDefect> defect;

        Kind() {
            defect = Optional.empty();
        }

        Kind(NodeDefect defect) {
            this.defect = Optional.of(defect);
        }

        /** Returns whether the server is out of order until its repair. */
        boolean lasts() {
            return compareTo(DRAIN) <= 0;
        }

        boolean hitsServer() {
            return compareTo(STORAGE_OUTAGE) < 0;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("gpu", "GPU");
        }
    }
}
