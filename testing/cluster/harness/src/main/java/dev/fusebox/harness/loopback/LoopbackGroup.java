package dev.fusebox.harness.loopback;

import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Agents that share one roster file, in a folder that also holds their state and logs. Not thread-safe. Closing the
 * group kills all agents.
 */
public final class LoopbackGroup implements AutoCloseable {
    private static final String NAME = "loopback";
    private static final int PEER_PORT = 17_946;
    private static final Duration POLL = Duration.ofMillis(100);

    private final Path folder;
    private final List<Optional<LoopbackAgent>> agents = new ArrayList<>();
    private final List<LoopbackMember> members = new ArrayList<>();
    private final Cleanup cleanup;
    private int epoch = 1;
    private int revision = 1;

    /** Creates the group without starting any agent. */
    public LoopbackGroup(Path folder, int size) {
        this.folder = folder;
        // Addresses are derived from the pid, so that two groups on one machine do not collide.
        long own = ProcessHandle.current().pid();
        for (int i = 0; i < size; i++) {
            String address = "127." + (100 + i) + "." + own / 250 % 250 + "." + (own % 250 + 1);
            members.add(new LoopbackMember("m" + i, address, "n" + i, 1));
            agents.add(Optional.empty());
        }
        writeRoster();
        this.cleanup = new Cleanup(() -> agents.forEach(agent -> agent.ifPresent(LoopbackAgent::kill)));
    }

    /** Starts a member's agent with the state that its previous session persisted. */
    public LoopbackAgent start(int index, Path home) {
        LoopbackAgent agent = LoopbackAgent.start(
                home, members.get(index), folder, folder.resolve("roster.json"), folder.resolve("state-" + index));
        agents.set(index, Optional.of(agent));
        return agent;
    }

    /** Returns the running agents. */
    public List<LoopbackAgent> running() {
        return agents.stream()
                .flatMap(Optional::stream)
                .filter(LoopbackAgent::isAlive)
                .toList();
    }

    public LoopbackAgent agent(int index) {
        return agents.get(index).orElseThrow();
    }

    public int epoch() {
        return epoch;
    }

    /** Publishes the next epoch with the same members, as the operator does after a burn. */
    public void nextEpoch() {
        epoch++;
        revision = 1;
        members.replaceAll(member -> new LoopbackMember(member.id(), member.address(), member.node(), 1));
        writeRoster();
    }

    /** Replaces a member within the epoch, as the operator does when a pod is replaced. */
    public void replaceMember(int index) {
        revision++;
        LoopbackMember old = members.get(index);
        members.set(index, new LoopbackMember(old.id() + "-" + revision, old.address(), old.node(), revision));
        writeRoster();
    }

    /** Returns the epoch's name in an agent's log. */
    public String groupEpoch() {
        return NAME + "#" + epoch;
    }

    /** Returns whether the condition became true in time. */
    public static boolean within(Duration timeout, BooleanSupplier wanted) {
        return Poll.within(timeout, POLL, wanted);
    }

    private void writeRoster() {
        String list = members.stream()
                .map(member -> String.format(
                        Locale.ROOT,
                        "  {\"id\": \"%s\", \"address\": \"%s:%d\", \"node\": \"%s\", \"joinedRevision\": %d}",
                        member.id(),
                        member.address(),
                        PEER_PORT,
                        member.node(),
                        member.joinedRevision()))
                .collect(Collectors.joining(",\n"));
        String roster = String.format(
                Locale.ROOT,
                "{\"group\": \"%s\", \"epoch\": %d, \"revision\": %d, \"members\": [%n%s]}%n",
                NAME,
                epoch,
                revision,
                list);
        try {
            Files.createDirectories(folder);
            Path next = folder.resolve("roster.next");
            Files.writeString(next, roster);
            Files.move(next, folder.resolve("roster.json"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new CommandFailure(folder + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        cleanup.close();
    }
}
