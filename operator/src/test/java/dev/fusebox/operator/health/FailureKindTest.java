package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.LostContact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureKindTest {
    @ParameterizedTest
    @CsvSource({
        "Silent, SILENT SILENT UNRESPONSIVE",
        "Frozen, SILENT UNRESPONSIVE",
        "Killed, REFUSED SYMPTOM_UNSPECIFIED SYMPTOM_UNSPECIFIED"
    })
    void majorityOfTheObserversThatSawSomethingGivesTheWord(String how, String seen) {
        Incident incident = new Incident(1, "Unreachable a", List.of(), 1, Optional.empty(), Instant.EPOCH, false);
        List<LostContact.Symptom> symptoms =
                Stream.of(seen.split(" ")).map(LostContact.Symptom::valueOf).toList();

        assertThat(FailureKind.of(incident, symptoms, Optional.empty())).isEqualTo(how);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Unreachable | Unreachable a (4 of 5 votes)
            CutOff      | Isolated a
            LinkBroken  | LinkDegraded a (some observers cannot reach it, and onLinkFailure is Burn)
            Crashed     | ApplicationFailed a (lifeline closed)
            Unhealthy   | ApplicationFailed a (the check missed 3 times)
            Unclear     | ApplicationFailed a (it was declared failed, and other commands failed with it)
            Crashed     | Reported a (its pod failed: OOMKilled)
            Left        | Reported a (its pod is gone)
            Left        | Reported a (its node n1 was deleted)
            Left        | Signal a (it was told to end, so all members save)
            Joined      | Signal a (a member joined)
            Hung        | Signal a (MemberHangs: No progress for 12 s.)
            Hung        | Signal (AllRanksWait: No progress for 12 s.)
            Crashed     | Signal a (rank 1 ended with exit code 3)
            Unclear     | Signal a (rank 1 has ended its command, because it lost its agent)
            Requested   | Signal a (the loss is not a number)
            Unclear     | Tombstone
            """)
    void causeAloneGivesTheWord(String how, String cause) {
        Incident incident = new Incident(1, cause, List.of(), 1, Optional.empty(), Instant.EPOCH, false);

        assertThat(FailureKind.of(incident, Set.of(), Optional.empty())).isEqualTo(how);
    }
}
