package dev.fusebox.agent.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One agent on each host of a test network, and their roster file. The agents end with the network. */
final class AgentGroup {
    private final Path home;
    private final TestNetwork network;
    private final int size;
    private final Path folder;
    private final List<AgentProcess> agents = new ArrayList<>();
    private int epoch;
    private String detection = "{}";

    /** Creates a group whose agents start with the first epoch. */
    AgentGroup(Path home, TestNetwork network, int size, Path folder) {
        this.home = home;
        this.network = network;
        this.size = size;
        this.folder = folder;
    }

    /**
     * Begins epochs, as the operator does, until one is intact everywhere: the first is often lost to cold starts.
     * Returns that epoch.
     */
    int formEpoch() throws IOException, InterruptedException {
        do {
            epoch++;
            writeRoster();
            while (agents.size() < size) {
                agents.add(start(agents.size()));
            }
        } while (!formed());
        return epoch;
    }

    /** Sets the JSON of the detection settings for later epochs. */
    void detection(String json) {
        detection = json;
    }

    /** Replaces an agent that has ended. */
    void startAgain(int host) throws IOException {
        agents.set(host, start(host));
    }

    List<AgentProcess> agents() {
        return agents;
    }

    List<AgentProcess> others(int host) {
        return IntStream.range(0, size)
                .filter(i -> i != host)
                .mapToObj(agents::get)
                .toList();
    }

    private AgentProcess start(int host) throws IOException {
        Path state = Files.createDirectories(folder.resolve("state" + host));
        return AgentProcess.start(home, network, host, "m" + host, folder.resolve("roster.json"), state);
    }

    private boolean formed() throws InterruptedException {
        boolean intact = true;
        for (AgentProcess agent : agents) {
            intact &= agent.awaitFormed("group#" + epoch);
        }
        return intact;
    }

    private void writeRoster() throws IOException {
        String members = IntStream.range(0, size)
                .mapToObj(i ->
                        "{\"id\":\"m%d\",\"address\":\"%s:7946\",\"node\":\"n%d\"}".formatted(i, network.address(i), i))
                .collect(Collectors.joining(","));
        Path next = folder.resolve("roster.next");
        Files.writeString(
                next,
                "{\"group\":\"group\",\"epoch\":%d,\"detection\":%s,\"members\":[%s]}"
                        .formatted(epoch, detection, members));
        Files.move(next, folder.resolve("roster.json"), StandardCopyOption.ATOMIC_MOVE);
    }
}
