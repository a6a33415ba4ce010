package dev.fusebox.operator;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The objects that the operator of one release has stored, in {@code testing/stored}.
 *
 * @param earlier the releases before it
 */
public record Recording(String release, List<String> earlier) {
    private static final Path ROOT = Path.of("../testing/stored");

    /** The messages of the last release. */
    public static final Path MESSAGES = ROOT.resolve("0.6.0/messages");

    /** Returns the recordings of all releases, oldest first. */
    public static List<Recording> all() throws IOException {
        List<String> releases = releasesIn(ROOT.resolve("releases.tsv"));
        return releases.stream()
                .map(release -> new Recording(release, releases.subList(0, releases.indexOf(release))))
                .toList();
    }

    /** Returns the recordings of that release and all later ones. */
    public static List<Recording> since(String first) throws IOException {
        return all().stream().filter(recording -> recording.isSince(first)).toList();
    }

    static List<String> releasesIn(Path table) throws IOException {
        return Files.readAllLines(table).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
    }

    public boolean isSince(String first) {
        return release.equals(first) || earlier.contains(first);
    }

    /** Returns a scenario's objects by their paths. Throws if the scenario was not recorded. */
    public Map<String, ObjectNode> objects(String scenario) {
        Path file = ROOT.resolve(release).resolve("objects").resolve(scenario + ".json");
        Map<String, ObjectNode> objects = new TreeMap<>();
        try {
            Serialization.jsonMapper()
                    .readTree(file.toFile())
                    .forEachEntry((path, object) -> objects.put(path, (ObjectNode) object));
        } catch (IOException missing) {
            throw new UncheckedIOException("record " + release + " with testing/stored/record", missing);
        }
        return objects;
    }

    /** Returns a scenario's objects of one resource, such as {@code pods}. */
    public List<ObjectNode> objects(String scenario, String resource) {
        return objects(scenario).entrySet().stream()
                .filter(object -> ("/" + object.getKey()).contains("/" + resource + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the FailureGroup of a scenario that has only one. */
    public ObjectNode group(String scenario) {
        return objects(scenario, "failuregroups").getFirst();
    }

    @Override
    public String toString() {
        return release;
    }
}
