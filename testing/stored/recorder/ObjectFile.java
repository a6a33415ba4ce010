package recorder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes objects as one JSON map by their paths, with a line for each object. */
public final class ObjectFile {
    private ObjectFile() {}

    public static void write(Path folder, String name, Map<String, ?> objects) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(
                folder.resolve(name + ".json"),
                new TreeMap<>(objects)
                        .entrySet().stream()
                                .map(object -> "\"" + object.getKey() + "\":" + object.getValue())
                                .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
    }
}
