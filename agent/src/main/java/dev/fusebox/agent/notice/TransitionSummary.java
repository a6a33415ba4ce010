package dev.fusebox.agent.notice;

import dev.fusebox.core.roster.MemberId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.stream.Collectors;

/** Collects the transitions of many members for one log line. Not thread-safe. */
final class TransitionSummary {
    private static final int MAX_NAMES = 8;

    private final Map<Kind, Set<MemberId>> members = new LinkedHashMap<>();

    private record Kind(Level level, String text) {}

    void add(Level level, String what, MemberId member) {
        members.computeIfAbsent(new Kind(level, what), kind -> new TreeSet<>()).add(member);
    }

    /** Removes all transitions of these members. */
    void remove(Collection<MemberId> subjects) {
        members.values().forEach(ids -> ids.removeAll(subjects));
        members.values().removeIf(Set::isEmpty);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    Level level() {
        return members.keySet().stream().anyMatch(kind -> kind.level().equals(Level.WARNING))
                ? Level.WARNING
                : Level.INFO;
    }

    String text(Function<MemberId, String> name) {
        return members.entrySet().stream()
                .map(entry -> entry.getKey().text() + ": " + names(entry.getValue(), name))
                .collect(Collectors.joining("; "));
    }

    private static String names(Set<MemberId> ids, Function<MemberId, String> name) {
        return ids.stream().limit(MAX_NAMES).map(name).collect(Collectors.joining(", "))
                + (ids.size() > MAX_NAMES ? " and " + (ids.size() - MAX_NAMES) + " more" : "");
    }
}
