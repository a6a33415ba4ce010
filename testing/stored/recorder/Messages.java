package recorder;

import static recorder.Reflection.call;
import static recorder.Reflection.type;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.fusebox.proto.v1.AgentMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Records messages, each as a line with its bytes and its meaning. */
public final class Messages {
    private static final Set<String> SEEN = new HashSet<>();
    private static final List<String> OF_AGENT = new ArrayList<>();
    private static final List<String> OF_OPERATOR = new ArrayList<>();

    private Messages() {}

    /** Keeps a message of the simulated cluster if it is the first with one of its fields or enum values. */
    public static void see(Message message) {
        int before = SEEN.size();
        addFields("", message);
        if (SEEN.size() > before) {
            String text = TextFormat.printer().emittingSingleLine(true).printToString(message);
            (message instanceof AgentMessage ? OF_AGENT : OF_OPERATOR).add(line(message, text.strip()));
        }
    }

    private static void addFields(String path, Message message) {
        message.getAllFields().forEach((field, values) -> {
            for (Object value : values instanceof List<?> list ? list : List.of(values)) {
                String name = path + "/" + field.getFullName();
                SEEN.add(value instanceof EnumValueDescriptor ? name + "=" + value : name);
                if (value instanceof Message part) {
                    addFields(name, part);
                }
            }
        });
    }

    static void record(Path folder) throws Exception {
        List<String> ofPeers = new ArrayList<>();
        for (Object message : (List<?>) call(type("agent.wire.PeerCodecTest"), "messages")) {
            // The codec of 0.6.0 knows this statement, but its agent never sends it.
            if (!message.toString().contains("Acknowledgement[")) {
                ofPeers.add(line((Message) call(type("agent.wire.PeerCodec"), "encode", message), message.toString()));
            }
        }
        Files.createDirectories(folder);
        Files.write(folder.resolve("peer"), ofPeers);
        Files.write(folder.resolve("agent"), OF_AGENT);
        Files.write(folder.resolve("operator"), OF_OPERATOR);
    }

    private static String line(Message message, String meaning) {
        return HexFormat.of().formatHex(message.toByteArray()) + " " + meaning;
    }
}
