package dev.fusebox.agent.restart;

import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.state.ChecksummedFile;
import dev.fusebox.agent.wire.PodCodec;
import dev.fusebox.proto.v1.Roster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Stores the latest pod rules, so that they still apply if the agent restarts while the operator is unreachable. A
 * corrupt file counts as no rules, which allows nothing. Not thread-safe.
 */
public final class RulesFile {
    private static final int MAGIC = 0x46425850;
    private static final int VERSION = 1;
    private static final Logger LOG = Logger.getLogger(RulesFile.class.getName());

    private final ChecksummedFile file;

    /** Uses the file {@code rules} in the folder, which must exist. */
    public RulesFile(Path folder) {
        this.file = new ChecksummedFile(folder, "rules", MAGIC, VERSION);
    }

    List<PodRules> read() {
        try {
            Optional<byte[]> content = file.read();
            return content.isEmpty() ? List.of() : decode(content.get());
        } catch (IOException | IllegalArgumentException broken) {
            LOG.warning("ignoring the rules file " + file + " (" + broken.getMessage()
                    + "): application checks and restarts in place wait for the next roster");
            return List.of();
        }
    }

    void write(Collection<PodRules> rules) {
        try {
            file.write(encode(rules));
        } catch (IOException failure) {
            LOG.warning("cannot write the rules file " + file + " (" + failure
                    + "): if this agent restarts, it lacks the current rules until the next roster; check --state-dir");
        }
    }

    static byte[] encode(Collection<PodRules> rules) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (PodRules one : rules) {
            PodCodec.encode(one).writeDelimitedTo(out);
        }
        return out.toByteArray();
    }

    /**
     * Throws {@link IOException} or {@link IllegalArgumentException} if the bytes are not what {@link #encode} writes.
     */
    static List<PodRules> decode(byte[] bytes) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        List<PodRules> rules = new ArrayList<>();
        for (Roster next = Roster.parseDelimitedFrom(in); next != null; next = Roster.parseDelimitedFrom(in)) {
            rules.add(PodCodec.decode(next));
        }
        return rules;
    }
}
