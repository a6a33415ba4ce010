package dev.fusebox.agent.readiness;

import dev.fusebox.agent.readiness.Readiness.Rule;
import dev.fusebox.agent.state.ChecksummedFile;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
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

/** Keeps each group's rule for an agent that restarts while the operator is down. Not thread-safe. */
public final class ReadinessFile {
    private static final int MAGIC = 0x46425859;
    private static final int VERSION = 1;

    /** Ends the name of the entry with a group's basis. */
    private static final String BASIS = " basis";

    private static final Logger LOG = Logger.getLogger(ReadinessFile.class.getName());

    private final Optional<ChecksummedFile> file;
    private Map<String, Rule> stored = Map.of();
    private boolean existedAtStart;
    private boolean written;

    /** Uses the file {@code readiness} in the folder, which must exist. Without a folder, nothing is kept. */
    public ReadinessFile(Optional<Path> folder) {
        this.file = folder.map(path -> new ChecksummedFile(path, "readiness", MAGIC, VERSION));
    }

    /** Returns the rules by group; none if the file is missing or corrupt. */
    Map<String, Rule> read() {
        if (file.isPresent()) {
            try {
                Optional<byte[]> content = file.get().read();
                existedAtStart = content.isPresent();
                stored = decode(content.orElse(new byte[0]));
            } catch (IOException broken) {
                LOG.warning("ignoring the file " + file.get() + " (" + broken.getMessage()
                        + "): this pod's readiness follows its group again once the operator is reached");
            }
        }
        return stored;
    }

    /** Returns whether an earlier agent of this pod has written the file. */
    boolean existedAtStart() {
        return existedAtStart;
    }

    /** Writes the file without a rule, unless it exists. */
    void create() {
        if (!existedAtStart && !written) {
            store(Map.of());
        }
    }

    /** Stores the rules with a size above 0, if they have changed. */
    void write(Map<String, Rule> rules) {
        Map<String, Rule> asked = new HashMap<>(rules);
        asked.values().removeIf(rule -> rule.fullSize() == 0);
        if (!asked.equals(stored)) {
            store(asked);
        }
    }

    private void store(Map<String, Rule> rules) {
        if (file.isEmpty()) {
            return;
        }
        written = true;
        try {
            file.get().write(encode(rules));
            stored = rules;
        } catch (IOException failure) {
            LOG.warning("cannot write " + file.get() + " (" + failure
                    + "): if this agent restarts, it needs the operator to know when to be ready; check --state-dir");
        }
    }

    private static byte[] encode(Map<String, Rule> rules) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Map.Entry<String, Rule> rule : rules.entrySet()) {
            out.writeUTF(rule.getKey());
            out.writeInt(rule.getValue().fullSize());
            if (rule.getValue().basis() != Basis.FUSE) {
                out.writeUTF(rule.getKey() + BASIS);
                out.writeInt(rule.getValue().basis().getNumber());
            }
        }
        return bytes.toByteArray();
    }

    private static Map<String, Rule> decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        Map<String, Integer> entries = new HashMap<>();
        while (in.available() > 0) {
            entries.put(in.readUTF(), in.readInt());
        }
        Map<String, Rule> rules = new HashMap<>();
        entries.forEach((name, size) -> {
            if (!name.endsWith(BASIS)) {
                Basis basis = Basis.forNumber(entries.getOrDefault(name + BASIS, Basis.FUSE_VALUE));
                rules.put(name, new Rule(size, basis == null ? Basis.FUSE : basis));
            }
        });
        return rules;
    }
}
