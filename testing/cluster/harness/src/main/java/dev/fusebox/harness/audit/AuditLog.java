package dev.fusebox.harness.audit;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Follows the API server's list of what the operator changed. Not thread-safe. */
final class AuditLog {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private long position;

    /** From its present end on. */
    AuditLog(Path file) {
        this.file = file;
        this.position = size();
    }

    /** What was added since the last call. */
    List<AuditEvent> next() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            byte[] bytes = in.readAllBytes();
            // The last line may still be being written.
            int whole = wholeLines(bytes);
            position += whole;
            List<AuditEvent> requests = new ArrayList<>();
            for (String line : new String(bytes, 0, whole, StandardCharsets.UTF_8).split("\n")) {
                if (!line.isBlank()) {
                    requests.add(new AuditEvent(JSON.readTree(line)));
                }
            }
            return requests;
        } catch (IOException unreadable) {
            throw new CommandFailure(file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private static int wholeLines(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        return end;
    }

    private long size() {
        try {
            return Files.size(file);
        } catch (IOException unreadable) {
            throw new CommandFailure(file + ": " + unreadable.getMessage(), unreadable);
        }
    }
}
