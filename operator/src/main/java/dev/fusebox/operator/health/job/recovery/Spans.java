package dev.fusebox.operator.health.job.recovery;

/** Writes a span of time for a message. */
final class Spans {
    private Spans() {}

    static String text(long seconds) {
        return seconds < 120 ? seconds + " s" : seconds / 60 + " minutes";
    }
}
