package dev.fusebox.agent.readiness;

import dev.fusebox.agent.state.ChecksummedFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;

/** Keeps each group's full size for an agent that restarts while the operator is down. Not thread-safe. */
public final class ReadinessFile {
    private static final int MAGIC = 0x46425859;
    private static final int VERSION = 1;
    private static final Logger LOG = Logger.getLogger(ReadinessFile.class.getName());

    private final Optional<ChecksummedFile> file;
    private Map<String, Integer> stored = Map.of();

    /** Uses the file {@code readiness} in the folder, which must exist. Without a folder, nothing is kept. */
    public ReadinessFile(Optional<Path> folder) {
        this.file = folder.map(path -> new ChecksummedFile(path, "readiness", MAGIC, VERSION));
    }

    /** Returns the sizes by group; none if the file is missing or corrupt. */
    Map<String, Integer> read() {
        if (file.isPresent()) {
            try {
                stored = decode(file.get().read().orElse(new byte[0]));
            } catch (IOException broken) {
                LOG.warning("ignoring the file " + file.get() + " (" + broken.getMessage()
                        + "): this pod's readiness follows its group again once the operator is reached");
            }
        }
        return stored;
    }

    /** Stores the sizes above 0, if they have changed. */
    void write(Map<String, Integer> fullSizes) {
        Map<String, Integer> asked = new HashMap<>(fullSizes);
        asked.values().removeIf(size -> size == 0);
        if (file.isEmpty() || asked.equals(stored)) {
            return;
        }
        try {
            file.get().write(encode(asked));
            stored = asked;
        } catch (IOException failure) {
            LOG.warning("cannot write " + file.get() + " (" + failure
                    + "): if this agent restarts, it needs the operator to know when to be ready; check --state-dir");
        }
    }

    private static byte[] encode(Map<String, Integer> fullSizes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Map.Entry<String, Integer> rule : fullSizes.entrySet()) {
            out.writeUTF(rule.getKey());
            out.writeInt(rule.getValue());
        }
        return bytes.toByteArray();
    }

    private static Map<String, Integer> decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        Map<String, Integer> fullSizes = new HashMap<>();
        while (in.available() > 0) {
            fullSizes.put(in.readUTF(), in.readInt());
        }
        return fullSizes;
    }
}
