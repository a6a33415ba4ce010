package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link TestingRanks} explains the notation. */
class RankFindingTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one is in its own code                      | a@world a@world working a@world           | ABSENT     | [2]
            one is stopped, and a waiting one is silent | a@world silent stopped a@world            | ABSENT     | [2]
            half do not wait                            | a@world a@world working working           | ABSENT     | [2, 3]
            most compute                                | a@world working working working           | UNCLEAR    | []
            most may compute                            | a@world silent silent working             | UNCLEAR    | []
            all compute                                 | working working silent working            | NONE_WAITS | []
            one probe cannot tell                       | a@world a@world working moving            | UNKNOWN    | []
            one is silent                               | a@world silent a@world a@world            | ABSENT     | [1]
            two are silent                              | a@world silent silent a@world             | ABSENT     | [1, 2]
            most are silent                             | a@world silent silent silent              | UNCLEAR    | []
            one is silent, and one is elsewhere         | a@world silent elsewhere:recv a@world     | UNCLEAR    | []
            silent behind a stuck collective            | b@pair b@pair silent a@world              | UNCLEAR    | []
            another collective                          | a@world b@world a@world a@world           | DIVERGED   | [1]
            two against two                             | a@world b@world b@world a@world           | ALL_WAIT   | []
            no majority of the whole group              | a@world a@world b@world recv recv         | ALL_WAIT   | []
            one has not left the previous collective    | a@world#2 b@world#1 a@world#2             | ALL_WAIT   | []
            a stuck link                                | a@world a@world a@world a@world           | ALL_WAIT   | []
            skipped, and waits in another group         | a@world#5 a@world#9 b@pair!a a@world      | DIVERGED   | [2]
            alone, because its partner has skipped      | a@world a@world b@pair a@world!b          | ALL_WAIT   | []
            alone, without a history                    | a@world a@world b@pair a@world            | ALL_WAIT   | []
            unusual, but where the others are           | a@world a@world b@pair a@world!a          | ALL_WAIT   | []
            two have gone another way together          | a@world a@world b@pair!a b@pair!a         | ALL_WAIT   | []
            two do something new                        | a@world a@world b@pair!a a@world!b        | ALL_WAIT   | []
            hangs with a receive open                   | a@world elsewhere:recv a@world a@world    | ABSENT     | [1]
            polls the collective of the others          | a@world elsewhere:a@world a@world a@world | UNCLEAR    | []
            polls a transfer that is stuck              | a@world elsewhere:recv send a@world       | UNCLEAR    | []
            """)
    void ranksAreNamedOnlyOnEvidenceAgainstThem(String name, String ranks, RankFinding.Kind kind, String named) {
        List<RankProcess> all = TestingRanks.parse(ranks);
        RankFinding finding = RankFinding.among(all, all.size());

        assertThat(finding.kind()).as(name).isEqualTo(kind);
        assertThat(finding.named().stream().map(RankProcess::rank).toList()).hasToString(named);
    }

    @Test
    void ranksOfTwoJobsDoNotMakeUpOne() {
        List<RankProcess> all = new ArrayList<>(TestingRanks.parse("waiting working"));
        all.addAll(TestingRanks.parse("waiting waiting"));

        assertThat(RankFinding.among(all, 4).kind()).isEqualTo(RankFinding.Kind.UNKNOWN);
    }
}
