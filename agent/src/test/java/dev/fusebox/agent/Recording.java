package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the agent of one release has stored, in {@code testing/stored}.
 *
 * @param earlier the releases before it
 */
public record Recording(String release, List<String> earlier) {
    private static final Path ROOT = Path.of("../testing/stored");

    /** The messages of the last release. */
    public static final Path MESSAGES = ROOT.resolve("0.6.0/messages");

    /** Returns the recordings of all releases, oldest first. */
    public static List<Recording> all() throws IOException {
        List<String> releases = Files.readAllLines(ROOT.resolve("releases.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
        return releases.stream()
                .map(release -> new Recording(release, releases.subList(0, releases.indexOf(release))))
                .toList();
    }

    /** Returns the recordings of that release and all later ones. */
    public static List<Recording> since(String first) throws IOException {
        return all().stream().filter(recording -> recording.isSince(first)).toList();
    }

    public boolean isSince(String first) {
        return release.equals(first) || earlier.contains(first);
    }

    /** Returns the agent's state folder, which a test must not change. */
    public Path folder() {
        Path folder = ROOT.resolve(release).resolve("agent");
        assertThat(folder).as("record it with testing/stored/record").isDirectory();
        return folder;
    }

    @Override
    public String toString() {
        return release;
    }
}
