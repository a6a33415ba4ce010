package dev.fusebox.world.life;

import dev.fusebox.world.life.Bounds.Bound;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code lab/world/run life}. It exits with 1 if the life misses a bound, and with 2 after bad input. */
public final class LifeCommand {
    private LifeCommand() {}

    /** Takes the folder for the results, and then the settings. */
    public static void main(String[] words) {
        Settings settings;
        List<Fault> faults;
        try {
            settings = Settings.parse(List.of(words).subList(1, words.length));
            faults = DrawnTrace.all(settings);
            settings.trace().flatMap(TraceFile::unknownClasses).ifPresent(System.out::println);
        } catch (IllegalArgumentException wrong) {
            System.err.println("lab/world/run: " + wrong.getMessage());
            System.exit(2);
            return;
        }
        Lives lives = play(settings, faults, Path.of(words[0]));
        List<String> missed = Bounds.of(lives).stream()
                .filter(bound -> !bound.kept())
                .map(Bound::name)
                .toList();
        System.out.println(missed.isEmpty() ? "The life keeps all bounds." : "The life misses these bounds:");
        missed.forEach(name -> System.out.println("- " + name));
        System.exit(missed.isEmpty() ? 0 : 1);
    }

    /** Plays the life, prints its table and broken promises, and leaves the picture and the timelines in the folder. */
    static Lives play(Settings settings, List<Fault> faults, Path folder) {
        Lives lives = Lives.play(settings, faults, (rival, timeline) -> write(folder, rival.title + ".txt", timeline));
        write(folder, "progress.svg", LifePicture.of(lives));
        System.out.println(LifeTable.of(lives));
        for (Account account : lives.accounts().values()) {
            account.violations.forEach(System.out::println);
            account.findings.forEach(finding -> System.out.println(finding.rule() + ": " + finding.text()));
        }
        System.out.println("The picture and the timelines are in " + folder + ".");
        return lives;
    }

    static void write(Path folder, String name, String text) {
        try {
            Files.writeString(Files.createDirectories(folder).resolve(name), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
