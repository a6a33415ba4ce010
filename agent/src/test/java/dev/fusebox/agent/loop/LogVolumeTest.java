package dev.fusebox.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.loop.VirtualLoops.Station;
import dev.fusebox.agent.notice.TransitionLog;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts the log lines of real members in virtual time. */
class LogVolumeTest {
    private final Map<Integer, List<String>> lines = new HashMap<>();
    private final List<Runnable> summariesDue = new ArrayList<>();
    private VirtualLoops loops = new VirtualLoops();
    private int size;

    /** Starts members 0 to size - 1, and one more that can replace a member. */
    private void start(int members) {
        size = members;
        loops = new VirtualLoops(
                IntStream.rangeClosed(0, size).mapToObj(i -> "m" + i).toArray(String[]::new));
        DelayScheduler later = (nanos, action) -> {
            summariesDue.add(action);
            return () -> {};
        };
        IntStream.rangeClosed(0, size).forEach(i -> {
            Station station = loops.station("m" + i);
            station.listeners.add(new TransitionLog(
                    station.loop::rosters,
                    station.loop::cannotConnect,
                    later,
                    (level, line) -> linesOf(i).add(line)));
            station.begin();
        });
    }

    private List<String> linesOf(int member) {
        return lines.computeIfAbsent(member, i -> new ArrayList<>());
    }

    private void push(long epoch, long revision, Fate fate, IntStream numbers) {
        List<RosterMember> members = numbers.mapToObj(i -> new RosterMember(
                        new MemberId("m" + i), "p" + i, "m" + i + ":1", "n" + i, "", i == size ? 2 : 1))
                .toList();
        Roster roster = new Roster(
                new GroupEpoch(VirtualLoops.GROUP, epoch), revision, members, DetectionSettings.DEFAULTS, fate, false);
        members.forEach(member -> loops.station(member.id().value()).arrives(new Input.RosterReceived(roster)));
        settle();
    }

    /** Lets the protocol finish, and then writes the summaries: no two steps share one. */
    private void settle() {
        loops.run(1_500);
        summariesDue.forEach(Runnable::run);
        summariesDue.clear();
    }

    private void replaceAFailedMember(int members) {
        start(members);
        push(1, 1, Fate.NOTIFY, IntStream.range(0, size));
        lines.clear();
        loops.station("m0").die();
        settle();
        push(2, 1, Fate.NOTIFY, IntStream.range(1, size));
        push(2, 2, Fate.NOTIFY, IntStream.rangeClosed(1, size));
    }

    @Test
    void replacingAFailedMemberInAGroupOf300LogsThreeLinesPerMember() {
        replaceAFailedMember(300);

        for (int i = 1; i < size; i++) {
            assertThat(linesOf(i))
                    .satisfiesExactly(
                            line -> assertThat(line)
                                    .startsWith("g#1 fuse burnt")
                                    .contains("[p0]", "origin=p"),
                            line -> assertThat(line)
                                    .startsWith("g#2 fuse intact")
                                    .contains("299 members"),
                            line -> assertThat(line).isEqualTo("g#2 joined: p300"));
        }
        assertThat(linesOf(size)).hasSizeBetween(2, 3);
    }

    @Test
    void smallGroupLogsEachTransitionExceptTheJoinsOfFoundingMembers() {
        replaceAFailedMember(6);

        assertThat(linesOf(1))
                .anyMatch(line -> line.startsWith("g#1 p0 failed: UNREACHABLE"))
                .contains("g#2 roster revision 2 in force")
                .filteredOn(line -> line.contains("heard"))
                .containsExactly("g#2 p6 heard for the first time");
    }

    @Test
    void manyFailuresInALargeGroupAreLoggedInOneLineWithEightNames() {
        start(70);
        push(1, 1, Fate.NONE, IntStream.range(0, size));
        lines.clear();
        IntStream.range(0, 10).forEach(i -> loops.station("m" + i).die());
        loops.run(4_000);
        settle();

        assertThat(linesOf(69))
                .singleElement()
                .asString()
                .contains("failed (UNREACHABLE): p0, p1, p2, p3, p4, p5, p6, p7 and 2 more");
    }
}
