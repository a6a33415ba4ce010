package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sight;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What fusebox-run and its agent tell each other about ranks. */
class RankJsonTest {
    @Test
    void reportIsReadWithoutItsUnknownFields() {
        RankSample sample = RankReportReader.read("""
                {"processes": [{"state": "joining", "mainStillMilliseconds": 70},
                  {"rank": 19, "worldSize": 32, "pid": 412, "state": "waiting", "location": "a\\tb.py:8", "later": [{}],
                   "groups": [{"name": "0", "stillMilliseconds": 2300}], "mainStillMilliseconds": 2200, "usual": null,
                   "operation": {"name": "all_reduce", "group": "0", "groupSize": 32, "sequence": 812, "shape": "[4]"}}],
                 "sight": "operations", "sign": "later"}
                """, 5);

        RankProcess process = new RankProcess(
                19,
                412,
                RankProcess.State.WAITING,
                0,
                "a b.py:8",
                new RankProcess.Operation("all_reduce", "0", 32, 812, "[4]"),
                RankProcess.Operation.NONE);
        assertThat(sample)
                .isEqualTo(
                        new RankSample(5, 32, 70, List.of(new RankSample.Entry(process, Map.of("0", 2_300L), 2_200))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{'processes':[",
                "{'processes':[null]}",
                "{'processes':[{'rank':-1}]}",
                "{'processes':[{'worldSize':20000}]}",
                "{'processes':[{'operation':1}]}",
                "{'processes':[{'work':1}]}",
                "{'processes':[{'work':{'samples':1,'outside':2}}]}",
                "{'a':[[[[[[[[[[]]]]]]]]]]}"
            })
    void badReportIsRefusedWithItsReason(String body) {
        assertThatThrownBy(() -> RankReportReader.read(body.replace('\'', '"'), 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must be");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"processes": [{}]}                                              | -1
            {"processes": [], LIFELESS: 9}                                   | 9
            {"processes": [{LIFELESS: 8}, {LIFELESS: 7}]}                    | 7
            {"processes": [{LIFELESS: 8}], LIFELESS: 3}                      | 3
            {"processes": [{LIFELESS: 8}, {"state": "joining"}], LIFELESS: 9} | 0
            """)
    void memberIsAsAliveAsItsLiveliestOrUnknownProcess(String body, long millis) {
        RankSample sample = RankReportReader.read(body.replace("LIFELESS", "\"lifelessMilliseconds\""), 0);

        assertThat(sample.lifelessMillis().orElse(-1)).isEqualTo(millis);
    }

    @Test
    void countersOfARankAreRead() {
        RankSample sample = RankReportReader.read("""
                {"processes": [{"work":
                  {"collectives": 812, "stillMilliseconds": 40, "samples": 9, "outside": 7, "inBackward": 3}}]}
                """, 5);

        assertThat(sample.entries().getFirst().work()).contains(new RankSample.Work(812, 40, 9, 7, 3));
    }

    @Test
    void timeoutOfCenturiesIsCutInsteadOfRefused() {
        String body = "{\"processes\": [{\"timeoutMilliseconds\": 86399999913600000}, {}]}";

        assertThat(RankReportReader.read(body, 0).timeoutMillis()).isEqualTo(1L << 40);
    }

    @Test
    void eventAboutAHangListsItsProcesses() {
        MemberId member = new MemberId("m2");
        NoticeEventMapper.NamedEvent event = event(new Hang(
                1,
                List.of(member),
                "why",
                Diagnosis.NONE,
                List.of(new Hang.HungProcess(member, 19, 412, "data.py:88"))));

        assertThat(event.name()).isEqualTo("hang-detected");
        assertThat(event.data().replace('"', '\''))
                .contains("'processes':[{'member':{'id':'m2'", "'rank':19,'pid':412,'location':'data.py:88'}]");
    }

    @Test
    void hangWithoutAMemberHasItsOwnEvent() {
        assertThat(event(new Hang(1, List.of(), "All wait.", Diagnosis.NONE)).name())
                .isEqualTo("job-waits");
    }

    private static NoticeEventMapper.NamedEvent event(Hang hang) {
        return NoticeEventMapper.event(new Notice.HangDetected(new GroupEpoch("g", 1), hang), List.of())
                .orElseThrow();
    }

    @Test
    void factsAboutTheWholeCommandAreRead() {
        RankSample sample = RankReportReader.read("""
                {"sight": "cudaGraph", "serves": true, "sign": "newProcess", "stores": [{"port": 29400}]}
                """, 5);

        assertThat(sample.command())
                .isEqualTo(new RankSample.Command(Sight.CUDA_GRAPH, true, LifeSign.NEW_PROCESS, Set.of(29_400)));
    }
}
