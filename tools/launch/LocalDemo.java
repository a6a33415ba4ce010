import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs six agents and their applications as processes, kills one pair, and prints when the other applications were
 * notified. Arguments: the agent's folder, and the folder with the jars of the sample.
 */
public final class LocalDemo {
    private static final int MEMBERS = 6;
    private static final long START_SECONDS = 60;
    private static final long NOTICE_SECONDS = 15;
    private static final String GROUP = "trainer";

    private final Path agentHome;
    private final Path sampleJars;
    private final Path folder = Files.createTempDirectory("fusebox-demo-");
    private final List<Pair> pairs = new ArrayList<>();
    private final BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();

    /** A notification in an application's log: {@code told EVENT NANOSECONDS GROUP EPOCH DETAIL...}. */
    private record Notice(String member, String event, long atNanos, String detail) {
        static Optional<Notice> of(String member, String line) {
            String[] words = line.split(" ", 6);
            return words.length >= 5 && words[0].equals("told")
                    ? Optional.of(
                            new Notice(member, words[1], Long.parseLong(words[2]), words.length > 5 ? words[5] : ""))
                    : Optional.empty();
        }

        String describe() {
            return switch (event) {
                case "member-suspected" -> member + " suspects " + field("member");
                case "member-failed" -> member + " has enough votes: " + field("member") + " has failed";
                default -> member + " is notified: "
                        + (field("verdict").equals("Unreachable") ? field("subjects") + " is unreachable" : detail);
            };
        }

        private String field(String key) {
            return Stream.of(detail.split(" "))
                    .filter(word -> word.startsWith(key + "="))
                    .map(word -> word.substring(key.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        boolean isIntact() {
            return event.equals("fuse-intact") || event.equals("snapshot") && detail.contains("fuse=Intact");
        }
    }

    private record Pair(String name, Process agent, Process application) {
        void kill() {
            agent.destroyForcibly();
            application.destroyForcibly();
        }
    }

    private LocalDemo(Path agentHome, Path sampleJars) throws IOException {
        this.agentHome = agentHome;
        this.sampleJars = sampleJars;
    }

    public static void main(String[] arguments) throws Exception {
        LocalDemo demo = new LocalDemo(Path.of(arguments[0]), Path.of(arguments[1]));
        Thread end = new Thread(demo::end);
        Runtime.getRuntime().addShutdownHook(end);
        System.exit(demo.run() ? 0 : 1);
    }

    private boolean run() throws Exception {
        List<Integer> ports = freePorts(2 * MEMBERS);
        List<String> names = IntStream.range(0, MEMBERS).mapToObj(i -> GROUP + "-" + i).toList();
        Files.writeString(folder.resolve("roster.json"), roster(names, ports));
        for (int i = 0; i < MEMBERS; i++) {
            pairs.add(start(names.get(i), ports.get(MEMBERS + i)));
        }
        List<String> waiting = new ArrayList<>(names);
        long beganNanos = System.nanoTime();
        while (!waiting.isEmpty()) {
            Notice next = notices.poll(START_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                System.err.println(
                        "./fusebox demo: no fuse in " + START_SECONDS + " s: " + waiting + " heard nothing");
                return false;
            }
            if (next.isIntact()) {
                waiting.remove(next.member());
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%d agents watch each other, each next to an application, after %.1f s%n",
                MEMBERS,
                (System.nanoTime() - beganNanos) / 1e9);
        TimeUnit.SECONDS.sleep(2);
        return killOne();
    }

    private boolean killOne() throws InterruptedException {
        Pair victim = pairs.getLast();
        long killedNanos = System.nanoTime();
        victim.kill();
        System.out.println("      0.0 ms  " + victim.name() + " is killed, its agent too");
        List<Notice> told = new ArrayList<>();
        List<Notice> others = new ArrayList<>();
        long endNanos = killedNanos + TimeUnit.SECONDS.toNanos(NOTICE_SECONDS);
        while (told.size() < MEMBERS - 1 && System.nanoTime() < endNanos) {
            Notice next = notices.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next != null) {
                (next.event().equals("fuse-burnt") ? told : others).add(next);
            }
        }
        Stream<Notice> first = Stream.of("member-suspected", "member-failed")
                .flatMap(event -> others.stream()
                        .filter(notice -> notice.event().equals(event))
                        .min(Comparator.comparingLong(Notice::atNanos))
                        .stream());
        Stream.concat(first, told.stream())
                .sorted(Comparator.comparingLong(Notice::atNanos))
                .forEach(notice -> System.out.printf(
                        Locale.ROOT,
                        "%9.1f ms  %s%n",
                        (notice.atNanos() - killedNanos) / 1e6,
                        notice.describe()));
        System.out.println("A busy machine is slower. The same on a real Kubernetes: ./fusebox demo --cluster");
        long last = told.stream().mapToLong(Notice::atNanos).max().orElse(killedNanos);
        System.out.printf(
                Locale.ROOT,
                "%d of %d survivors notified, the last after %.0f ms%n",
                told.size(),
                MEMBERS - 1,
                (last - killedNanos) / 1e6);
        return told.size() == MEMBERS - 1;
    }

    private Pair start(String name, int localPort) throws IOException {
        Process agent = new ProcessBuilder(
                        agentHome.resolve("bin/fusebox-agent").toString(),
                        "--roster=" + folder.resolve("roster.json"),
                        "--self=" + name,
                        "--insecure",
                        "--local-port=" + localPort,
                        "--health-port=0")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(folder.resolve(name + ".log").toFile())
                .start();
        ProcessBuilder program = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx32m",
                        "-cp",
                        sampleJars.resolve("*").toString(),
                        "dev.fusebox.sample.Sample")
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        program.environment().putAll(Map.of("FUSEBOX_ENDPOINT", "http://127.0.0.1:" + localPort));
        Process application = program.start();
        Thread reader = new Thread(() -> application.inputReader().lines()
                .forEach(line -> Notice.of(name, line).ifPresent(notices::add)));
        reader.setDaemon(true);
        reader.start();
        return new Pair(name, agent, application);
    }

    private static String roster(List<String> names, List<Integer> ports) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> String.format(
                        "{\"id\": \"%s\", \"address\": \"127.0.0.1:%d\", \"node\": \"node%d\"}",
                        names.get(i), ports.get(i), i))
                .collect(Collectors.joining(
                        ",\n", "{\"group\": \"" + GROUP + "\", \"epoch\": 1, \"members\": [\n", "]}\n"));
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    private void end() {
        pairs.forEach(Pair::kill);
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
