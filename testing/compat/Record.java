import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Runs on a release's classes and test classes, and writes one of each kind of message and file into a folder. */
final class Record {
    private static final String AGENT = "dev.fusebox.agent.";

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Files.createDirectories(folder);

        List<String> lines = new ArrayList<>();
        Class<?> codec = Class.forName(AGENT + "wire.PeerCodec");
        for (Object message : (List<?>) call(Class.forName(AGENT + "wire.PeerCodecTest"), "messages")) {
            if (message.toString().contains("Acknowledgement[")) {
                // The codec of 0.6.0 knows this statement, but its agent never sends it.
                continue;
            }
            Object wire = call(codec, "encode", message);
            byte[] bytes = (byte[]) wire.getClass().getMethod("toByteArray").invoke(wire);
            lines.add(HexFormat.of().formatHex(bytes) + " " + message);
        }
        Files.write(folder.resolve("peer-messages"), lines);

        Object state = constant("state.StateFileTest", "STATE");
        file("state.StateFile", folder, state);
        file("restart.LedgerFile", folder, constant("restart.LedgerFileTest", "LEDGER"));
        Stream<?> rules = (Stream<?>) call(Class.forName(AGENT + "wire.PodCodecTest"), "rules");
        file("restart.RulesFile", folder, rules.toList());

        // The hand-written roster must be valid for that release.
        Class<?> id = Class.forName("dev.fusebox.core.roster.MemberId");
        Object self = id.getConstructor(String.class).newInstance("a");
        call(Class.forName(AGENT + "roster.RosterFile"), "read", folder.resolve("roster.json"), self);
    }

    private static void file(String type, Path folder, Object content) throws Exception {
        Class<?> file = Class.forName(AGENT + type);
        for (Method method : file.getDeclaredMethods()) {
            if (method.getName().equals("write")) {
                method.setAccessible(true);
                method.invoke(file.getConstructor(Path.class).newInstance(folder), content);
            }
        }
    }

    private static Object constant(String type, String name) throws Exception {
        Field field = Class.forName(AGENT + type).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    private static Object call(Class<?> type, String name, Object... arguments) throws Exception {
        for (Method method : type.getDeclaredMethods()) {
            boolean fits = method.getName().equals(name) && method.getParameterCount() == arguments.length;
            for (int i = 0; fits && i < arguments.length; i++) {
                fits = method.getParameterTypes()[i].isInstance(arguments[i]);
            }
            if (fits) {
                method.setAccessible(true);
                return method.invoke(null, arguments);
            }
        }
        throw new NoSuchMethodException(type + "." + name);
    }
}
