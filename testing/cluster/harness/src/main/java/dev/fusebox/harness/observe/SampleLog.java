package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.HostClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one sample application has printed, as far as it could be read.
 *
 * @param pod the pod's name
 * @param told its notices, in the order in which they were heard
 */
public record SampleLog(String pod, List<LoggedNotice> told) {
    public SampleLog {
        told = List.copyOf(told);
    }

    public static SampleLog read(String pod, String text) {
        return new SampleLog(
                pod,
                text.lines().map(LoggedNotice::read).flatMap(Optional::stream).toList());
    }

    /** The same of lines that begin with the time at which the kubelet took them down: their own is of another host's monotonic clock. */
    public static SampleLog readStamped(String pod, String text, HostClock clock) {
        return new SampleLog(
                pod,
                text.lines()
                        .map(line -> line.split(" ", 2))
                        .filter(parts -> parts.length == 2)
                        .flatMap(parts -> LoggedNotice.read(parts[1]).stream()
                                .map(told -> told.heard(clock.monotonic(Instant.parse(parts[0])))))
                        .toList());
    }

    /** All notices of this event in this epoch. */
    public List<LoggedNotice> all(String event, String group, long epoch) {
        return told.stream().filter(notice -> notice.is(event, group, epoch)).toList();
    }

    public Optional<LoggedNotice> first(String event, String group, long epoch) {
        return all(event, group, epoch).stream().findFirst();
    }
}
