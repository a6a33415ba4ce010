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
 * Old agents give way to new ones, member by member; half way, one is killed.
 *
 * @param before home of the old agent
 * @param after home of the new one
 */
record RollingUpdate(LoopbackGroup group, int members, Path before, Path after, Progress progress) {
    private static final Duration FORMED = Duration.ofSeconds(90);
    /** An epoch that did not form is followed by the next, as the operator does it. */
    private static final int MOST_EPOCHS = 5;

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
        // It is back, with the new agent, in the next epoch.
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
        for (int tries = 1; tries <= MOST_EPOCHS; tries++) {
            String epoch = group.groupEpoch();
            if (!LoopbackGroup.within(FORMED, () -> everybodyLogged(epoch + " fuse "))) {
                break;
            }
            if (everybodyLogged(epoch + " fuse intact")) {
                progress.step(epoch + " is intact");
                return;
            }
            progress.step(epoch + " did not form");
            group.nextEpoch();
        }
        throw new CommandFailure("no epoch became intact; see --logs");
    }

    /** Replaces these members one after the other; the number of epochs that burnt of it. */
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

    /** The old agent takes its leave, and a new member takes its place and its state, as in a rolling update of pods. */
    private void replace(int index) {
        group.agent(index).leave();
        group.replaceMember(index);
        LoopbackAgent fresh = group.start(index, after);
        String joined = group.groupEpoch() + " " + fresh.member().id() + " heard for the first time";
        // An epoch that has burnt takes no member in.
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
            List<String> burns = survivor.told(" BURN ").stream()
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

    private boolean everybodyLogged(String text) {
        return group.running().size() == members
                && group.running().stream()
                        .noneMatch(agent -> agent.logged(text).isEmpty());
    }

    private boolean othersLogged(LoopbackAgent one, String text) {
        return group.running().stream().filter(agent -> agent != one).noneMatch(agent -> agent.logged(text)
                .isEmpty());
    }

    /** What members were told of the burn of this epoch. */
    private List<String> burns() {
        String epoch = " epoch=" + group.epoch() + " ";
        return group.running().stream()
                .flatMap(agent -> agent.told(" BURN ").stream()
                        .filter(line -> line.contains(epoch))
                        .map(line -> agent.member().id() + ": " + line))
                .toList();
    }
}
