package dev.fusebox.world.life;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a life is made of. lab/world/README.md describes each setting.
 *
 * @param servers of each job
 * @param pods that are simulated for each job
 * @param habits whether the program's pace varies for innocent causes
 * @param sysfs whether the pods see their links
 * @param person whether a person looks into a slow job
 */
record Settings(
        Optional<Path> trace,
        int seed,
        int days,
        int jobs,
        int servers,
        int spares,
        int pods,
        int loadSeconds,
        boolean steps,
        Checker checker,
        boolean softTaints,
        int autoscalerSeconds,
        Saving saving,
        boolean habits,
        boolean sysfs,
        boolean person,
        Set<Rival> rivals) {
    static final int DAY = 86_400;
    private static final int FEW_PODS = 8;

    /** What another tool does about a broken node. */
    enum Checker {
        NONE,
        CORDONS,
        DRAINS
    }

    /**
     * How the program saves, and what its owner has told Fusebox about that.
     *
     * @param everySeconds 0 for a program without checkpoints
     * @param statedSeconds the profile's {@code unsavedWorkSeconds}
     * @param withinSeconds the option {@code --save-within}, with which the program also saves on SIGTERM; or 0
     */
    record Saving(int everySeconds, OptionalInt statedSeconds, int withinSeconds) {
        double meanUnsavedSeconds() {
            return everySeconds > 0 ? everySeconds / 2.0 : Double.MAX_VALUE;
        }
    }

    /** Reads a line whose values have no spaces. */
    static Settings parse(String line) {
        return parse(List.of(line.strip().split("\\s+", -1)));
    }

    /** Reads words such as {@code days=30}. Throws an IllegalArgumentException that names the wrong one. */
    static Settings parse(List<String> words) {
        Map<String, String> given = new HashMap<>();
        for (String word : words) {
            int sign = word.indexOf('=');
            if (sign > 0) {
                given.put(word.substring(0, sign), word.substring(sign + 1));
            } else if (!word.isEmpty()) {
                throw new IllegalArgumentException("'" + word + "' is not of the form NAME=VALUE");
            }
        }
        int servers = number(given, "servers", 128, 2, 1_000);
        Settings settings = new Settings(
                Optional.ofNullable(given.remove("trace")).map(Path::of),
                number(given, "seed", 1, 0, Integer.MAX_VALUE),
                number(given, "days", 349, 1, 3_650),
                number(given, "jobs", 1, 1, 2),
                servers,
                number(given, "spares", 12, 0, 1_000),
                number(given, "pods", Math.min(FEW_PODS, servers), 2, servers),
                number(given, "load", 60, 1, 1_200),
                choice(given, "steps", "no", "yes").equals("yes"),
                Checker.valueOf(
                        choice(given, "checker", "none", "cordons", "drains").toUpperCase(Locale.ROOT)),
                choice(given, "soft-taints", "weighed", "ignored").equals("weighed"),
                number(given, "autoscaler", 0, 0, 3_600),
                new Saving(
                        given.remove("checkpoint", "never") ? 0 : number(given, "checkpoint", 3_600, 1, 7 * DAY),
                        given.containsKey("unsaved")
                                ? OptionalInt.of(number(given, "unsaved", 0, 0, 7 * DAY))
                                : OptionalInt.empty(),
                        number(given, "save-within", 0, 0, 600)),
                choice(given, "habits", "drawn", "none").equals("drawn"),
                choice(given, "sysfs", "visible", "hidden").equals("visible"),
                choice(given, "person", "yes", "no").equals("yes"),
                rivals(given));
        if (!given.isEmpty()) {
            throw new IllegalArgumentException("a life has no setting " + String.join(" or ", given.keySet()));
        }
        return settings;
    }

    /** The ideal costs no time, so it is always among them. */
    private static Set<Rival> rivals(Map<String, String> given) {
        String text = Optional.ofNullable(given.remove("rivals")).orElse("fusebox,without,checker");
        Set<Rival> rivals = EnumSet.of(Rival.IDEAL);
        for (String name : text.split(",", -1)) {
            rivals.add(Stream.of(Rival.values())
                    .filter(rival -> rival.title.equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "rivals must list fusebox, without or checker, but has '" + name + "'")));
        }
        return rivals;
    }

    private static int number(Map<String, String> given, String name, int usual, int least, int most) {
        String text = Optional.ofNullable(given.remove(name)).orElse(String.valueOf(usual));
        if (!text.matches("\\d{1,10}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw new IllegalArgumentException(
                    name + " must be a number from " + least + " to " + most + ", but is '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    /** The first choice is the default. */
    private static String choice(Map<String, String> given, String name, String... choices) {
        String text = Optional.ofNullable(given.remove(name)).orElse(choices[0]);
        if (!List.of(choices).contains(text)) {
            throw new IllegalArgumentException(
                    name + " must be " + String.join(" or ", choices) + ", but is '" + text + "'");
        }
        return text;
    }

    int allServers() {
        return jobs * servers + spares;
    }

    int seconds() {
        return days * DAY;
    }
}
