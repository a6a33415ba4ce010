package dev.fusebox.harness.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One burn, failure or suspicion in a group, however many applications were notified of it.
 *
 * @param event {@link LoggedNotice#BURNT}, {@link LoggedNotice#FAILED} or {@link LoggedNotice#SUSPECTED}
 * @param atNanos when the first application was notified
 * @param epoch the affected epoch
 * @param about the member, or the cause of a burn
 * @param heardBy the names of the notified pods
 */
public record Alarm(String event, long atNanos, long epoch, String about, Set<String> heardBy) {
    private static final Set<String> EVENTS = Set.of(LoggedNotice.BURNT, LoggedNotice.FAILED, LoggedNotice.SUSPECTED);
    /** Suspicion notices further apart than this count as separate suspicions. */
    private static final long ONE_SUSPICION_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Heard(String pod, LoggedNotice notice) {}

    public Alarm {
        heardBy = Set.copyOf(heardBy);
    }

    /** Returns the events that the applications logged between two monotonic times, oldest first. */
    public static List<Alarm> between(long fromNanos, long toNanos, List<SampleLog> logs) {
        List<Heard> heard = logs.stream()
                .flatMap(log -> log.notices().stream().map(notice -> new Heard(log.pod(), notice)))
                .filter(one -> EVENTS.contains(one.notice.event()))
                .filter(one -> one.notice.atNanos() - fromNanos >= 0 && one.notice.atNanos() - toNanos < 0)
                .sorted(Comparator.comparingLong(one -> one.notice.atNanos()))
                .toList();
        List<List<Heard>> alarms = new ArrayList<>();
        Map<String, List<Heard>> newest = new HashMap<>();
        for (Heard one : heard) {
            String key = one.notice.event() + " " + one.notice.epoch() + " " + subject(one.notice);
            List<Heard> known = newest.get(key);
            if (known == null || isAnother(known.getFirst().notice, one.notice)) {
                known = new ArrayList<>();
                newest.put(key, known);
                alarms.add(known);
            }
            known.add(one);
        }
        return alarms.stream().map(Alarm::of).toList();
    }

    private static boolean isAnother(LoggedNotice known, LoggedNotice notice) {
        return notice.event().equals(LoggedNotice.SUSPECTED)
                && notice.atNanos() - known.atNanos() > ONE_SUSPICION_NANOS;
    }

    private static Alarm of(List<Heard> heard) {
        LoggedNotice first = heard.getFirst().notice;
        return new Alarm(
                first.event(),
                first.atNanos(),
                first.epoch(),
                first.event().equals(LoggedNotice.BURNT) ? cause(first) : subject(first),
                heard.stream().map(Heard::pod).collect(Collectors.toSet()));
    }

    /** Returns the member that a notice is about; empty for a burn, because an epoch burns only once. */
    private static String subject(LoggedNotice notice) {
        return notice.event().equals(LoggedNotice.BURNT) ? "" : notice.detail().getOrDefault("member", "somebody");
    }

    /** Formats the event as one line, with its time relative to {@code sinceNanos}. */
    public String line(long sinceNanos) {
        return String.format(
                Locale.ROOT,
                "%8.1f s  epoch %d  %s %s, heard by %d",
                (atNanos - sinceNanos) / 1e9,
                epoch,
                event,
                about,
                heardBy.size());
    }

    private static String cause(LoggedNotice burn) {
        List<String> words = new ArrayList<>();
        for (String key : List.of("cause", "verdict", "subjects", "origin")) {
            String value = burn.detail().getOrDefault(key, "");
            if (!value.isEmpty()) {
                words.add(key + "=" + value);
            }
        }
        return String.join(" ", words);
    }
}
