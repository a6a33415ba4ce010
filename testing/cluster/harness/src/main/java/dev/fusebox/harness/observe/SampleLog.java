package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.HostClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The notifications in the log of one sample application.
 *
 * @param pod the pod's name
 * @param notices the notifications, in the order of receipt
 */
public record SampleLog(String pod, List<LoggedNotice> notices) {
    public SampleLog {
        notices = List.copyOf(notices);
    }

    public static SampleLog read(String pod, String text) {
        return new SampleLog(
                pod,
                text.lines().map(LoggedNotice::read).flatMap(Optional::stream).toList());
    }

    /** Reads a log with the kubelet's timestamps, which replace the monotonic times of another host. */
    public static SampleLog readStamped(String pod, String text, HostClock clock) {
        return new SampleLog(
                pod,
                text.lines()
                        .map(line -> line.split(" ", 2))
                        .filter(parts -> parts.length == 2)
                        .flatMap(parts -> LoggedNotice.read(parts[1]).stream()
                                .map(notice -> notice.heard(clock.monotonic(Instant.parse(parts[0])))))
                        .toList());
    }

    /** All notices of this event in this epoch. */
    public List<LoggedNotice> all(String event, String group, long epoch) {
        return notices.stream().filter(notice -> notice.is(event, group, epoch)).toList();
    }

    public Optional<LoggedNotice> first(String event, String group, long epoch) {
        return all(event, group, epoch).stream().findFirst();
    }
}
