package dev.fusebox.compat;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Progress;
import dev.fusebox.harness.loopback.LoopbackAgent;
import dev.fusebox.harness.loopback.LoopbackGroup;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Replaces old agents with new ones, member by member, and kills one member half way.
 *
 * @param before the home of the old agent
 * @param after the home of the new agent
 */
record RollingUpdate(LoopbackGroup group, int members, Path before, Path after, Progress progress) {
    private static final Duration FORMED = Duration.ofSeconds(90);
    /** An epoch that did not form is followed by the next, as the operator does it. */
    private static final int MAX_EPOCHS = 5;

    private static final Duration JOINED = Duration.ofSeconds(60);
    /** Longer than any verdict takes. */
    private static final Duration SETTLING = Duration.ofSeconds(4);

    /** Returns whether all went as promised. */
    boolean run(PrintStream out) {
        for (int i = 0; i < members; i++) {
            group.start(i, before);
        }
        form();
        int half = members / 2;
        int burns = update(0, half, out);
        boolean told = killOne(members - 1, out);
        // The killed member returns in the next epoch, with the new agent.
        group.start(members - 1, after);
        group.nextEpoch();
        form();
        burns += update(half, members - 1, out);
        out.printf(
                Locale.ROOT,
                "compat: %d agents replaced, %d burns by that; the kill half way was %s%n",
                members,
                burns,
                told ? "told to all, once" : "not told to all, once");
        return burns == 0 && told;
    }

    private void form() {
        for (int tries = 1; tries <= MAX_EPOCHS; tries++) {
            String epoch = group.groupEpoch();
            if (!LoopbackGroup.within(FORMED, () -> allLogged(epoch + " fuse "))) {
                break;
            }
            if (allLogged(epoch + " fuse intact")) {
                progress.step(epoch + " is intact");
                return;
            }
            progress.step(epoch + " did not form");
            group.nextEpoch();
        }
        throw new CommandFailure("no epoch became intact; see --logs");
    }

    /** Replaces these members one by one, and returns the number of epochs that burnt. */
    private int update(int from, int to, PrintStream out) {
        int burns = 0;
        for (int i = from; i < to; i++) {
            replace(i);
            progress.step("member " + (i + 1) + " of " + members + " has the new agent");
            List<String> burnt = burns();
            if (!burnt.isEmpty()) {
                burns++;
                burnt.forEach(out::println);
                group.nextEpoch();
                form();
            }
        }
        return burns;
    }

    /** The old agent leaves, and a new member takes over its address and state, as in a rolling update of pods. */
    private void replace(int index) {
        group.agent(index).leave();
        group.replaceMember(index);
        LoopbackAgent fresh = group.start(index, after);
        String joined = group.groupEpoch() + " " + fresh.member().id() + " heard for the first time";
        // A burnt epoch accepts no new member.
        if (!LoopbackGroup.within(JOINED, () -> othersLogged(fresh, joined) || !burns().isEmpty())) {
            throw new CommandFailure(fresh.member().id() + " did not become a member; see --logs");
        }
        Pause.sleep(SETTLING);
    }

    private boolean killOne(int index, PrintStream out) {
        LoopbackAgent victim = group.agent(index);
        long atNanos = System.nanoTime();
        victim.kill();
        Pause.sleep(SETTLING);
        String epoch = " epoch=" + group.epoch() + " ";
        boolean once = true;
        long lastMillis = 0;
        for (LoopbackAgent survivor : group.running()) {
            List<String> burns = survivor.eventsWith(" BURN ").stream()
                    .filter(line -> line.contains(epoch))
                    .toList();
            once &= burns.size() == 1;
            for (String burn : burns) {
                lastMillis = Math.max(lastMillis, (Long.parseLong(burn.split(" ")[1]) - atNanos) / 1_000_000);
            }
            if (burns.size() != 1) {
                out.println(survivor.member().id() + " was told " + burns.size() + " times: " + burns);
            }
        }
        progress.step(victim.member().id() + " was killed: the last of "
                + group.running().size() + " was told after " + lastMillis + " ms");
        return once;
    }

    private boolean allLogged(String text) {
        return group.running().size() == members
                && group.running().stream()
                        .noneMatch(agent -> agent.logged(text).isEmpty());
    }

    private boolean othersLogged(LoopbackAgent one, String text) {
        return group.running().stream()
                .filter(agent -> agent != one)
                .noneMatch(agent -> agent.logged(text).isEmpty());
    }

    /** Returns the members' notices of this epoch's burn. */
    private List<String> burns() {
        String epoch = " epoch=" + group.epoch() + " ";
        return group.running().stream()
                .flatMap(agent -> agent.eventsWith(" BURN ").stream()
                        .filter(line -> line.contains(epoch))
                        .map(line -> agent.member().id() + ": " + line))
                .toList();
    }
}
