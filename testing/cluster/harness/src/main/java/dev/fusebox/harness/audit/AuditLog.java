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

/** Tails the API server's audit log of the operator's writes. Not thread-safe. */
final class AuditLog {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private long position;

    /** Starts at the current end of the file. */
    AuditLog(Path file) {
        this.file = file;
        this.position = size();
    }

    /** Returns the events that were added since the last call. */
    List<AuditEvent> next() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            byte[] bytes = in.readAllBytes();
            // The last line may still be being written.
            int length = completeLines(bytes);
            position += length;
            List<AuditEvent> requests = new ArrayList<>();
            for (String line : new String(bytes, 0, length, StandardCharsets.UTF_8).split("\n")) {
                if (!line.isBlank()) {
                    requests.add(new AuditEvent(JSON.readTree(line)));
                }
            }
            return requests;
        } catch (IOException unreadable) {
            throw new CommandFailure(file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private static int completeLines(byte[] bytes) {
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
