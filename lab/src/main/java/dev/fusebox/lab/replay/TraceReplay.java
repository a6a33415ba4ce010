package dev.fusebox.lab.replay;

import dev.fusebox.core.detect.Detector;
import dev.fusebox.lab.detectors.TraceDetector;
import dev.fusebox.lab.text.NumberFormatter;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a trace to one detector and prints {@code <millis> TAB <level> TAB trust|suspect} for each {@code level} line.
 * The detector starts at the first heartbeat; before that the level is 0.
 */
public final class TraceReplay {
    private final TraceDetector choice;
    private @Nullable Detector detector;
    private long sequence;

    /** Creates a replay for the given detector. */
    public TraceReplay(TraceDetector choice) {
        this.choice = choice;
    }

    /** Replays the whole trace. */
    public void run(TraceReader trace, PrintWriter out) {
        for (Optional<TraceLine> line = trace.next(); line.isPresent(); line = trace.next()) {
            switch (line.get()) {
                case TraceLine.Beat beat -> beat(beat.sequence(), beat.atNanos());
                case TraceLine.Level level -> {
                    double now = level(level.atNanos());
                    String verdict = now >= choice.threshold() ? "suspect" : "trust";
                    out.print(level.millis() + '\t' + NumberFormatter.six(now) + '\t' + verdict + '\n');
                }
            }
        }
    }

    private void beat(OptionalLong given, long nowNanos) {
        Detector watching = detector;
        if (watching == null) {
            watching = choice.start().apply(nowNanos);
            detector = watching;
        }
        // Detectors count from 1, traces may count from 0.
        long number = given.isPresent() ? given.getAsLong() + 1 : sequence + 1;
        if (watching.heartbeat(number, nowNanos)) {
            sequence = number;
        }
    }

    private double level(long nowNanos) {
        return detector == null ? 0 : detector.level(nowNanos);
    }
}
