package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A member is written as its role (Waits, Blocks, Tied), "u" for unread data, the milliseconds at which it last sent
 * and, if later, received, "@step", and "<step" for the last one before its counter started again.
 */
class BlockersTest {
    private static final Pattern MEMBER = Pattern.compile("([WBT])(u?)(\\d+)(?:/(\\d+))?(?:@(\\d+))?(?:<(\\d+))?");

    private static Blockers among(String members, boolean complete) {
        List<TimedActivity> all = new ArrayList<>();
        MEMBER.matcher(members)
                .results()
                .forEach(m -> all.add(new TimedActivity(
                        new Activity(
                                new MemberId("m" + all.size()),
                                Activity.Signal.STEADY,
                                0,
                                1,
                                1,
                                Activity.Role.values()["WBT".indexOf(m.group(1))],
                                !m.group(2).isEmpty(),
                                m.group(5) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(m.group(5))),
                                PauseHistory.NONE,
                                Diagnosis.NONE,
                                Long.parseLong(Objects.requireNonNullElse(m.group(6), "0")),
                                false,
                                RankActivity.NONE,
                                new Vitals(0, 0, 0, LifeSign.UNKNOWN)),
                        5_000,
                        Long.parseLong(Objects.requireNonNullElse(m.group(4), m.group(3))),
                        Long.parseLong(m.group(3)))));
        return Blockers.among(all, complete);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            all-reduce                            | W111 W108 B0/108 W100     | [m2]     | true
            a pipeline, with older sends behind   | W120 W140 B30/140 W0      | [m2]     | true
            all compute, and one received last    | W2 W3 B0/4 W4             | [m2]     | false
            all compute                           | W2 W3 W0/4 W4             | []       | false
            all clients compute                   | W20 B0/20 T20 T20         | []       | false
            a server waits for one client         | Wu20/120 B0/20 W120 W120  | [m1]     | true
            the same, and it had answered at once | Wu0/120 T0 W120 W120      | [m1]     | true
            the same with two clients             | Wu0/120 T0 T0 W120 W120   | []       | false
            a tie while no member went on         | W0 T0 W3 W3               | []       | false
            stopped within an exchange            | W3 W0 Wu0/4 W101          | [m2]     | true
            unread data at two members            | W3 Wu0 Wu0/4 W101         | []       | false
            unread data decides between two       | B0 W9 Bu0/9 W9            | [m2]     | true
            a neighbour waits in a broadcast      | W0/100 W92 W101 W90       | [m0]     | false
            early, but never addressed again      | W0 W92 W101 W90           | []       | false
            two hang                              | B4/100 W100 B0/100 W100   | [m0, m2] | false
            two received last, one of them late   | B100/200 W100 B0/100 W200 | []       | false
            a step is behind                      | W0@8 W0@7 W0@8 B0@8       | [m1]     | true
            traffic decides among those behind    | W0@7 B0@7 W0@8 W0@8       | [m1]     | true
            one member is ahead                   | W0@7 W0@7 W0@7 W0@8       | []       | false
            one has begun the next pass           | W0@0<39 W0@39             | []       | false
            behind within a later pass            | W0@0<39 W0@1<39           | [m0]     | true
            not all report steps                  | W0@7 W0@8 W0 W0@8         | []       | false
            """)
    void hangAnalysisNamesTheBlockingMembersFromTrafficPatternsAndStepCounts(
            String name, String members, String named, boolean clear) {
        Blockers blockers = among(members, true);

        assertThat(blockers.ids().toString()).as(name).isEqualTo(named);
        assertThat(blockers.clear()).isEqualTo(clear);
    }

    @Test
    void hangAnalysisNamesABlockerOnlyOnStrongEvidenceWhenReportsAreMissing() {
        assertThat(among("W111 W108 B0/108", false).ids()).hasSize(1);
        assertThat(among("Wu20/120 W120 W120", false).ids()).isEmpty();
    }
}
