package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.SuspectStatus;
import dev.fusebox.api.v1alpha1.TimeLostStatus;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.incident.Hangs;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StatusReaderTest {
    private static final long NOW = 5_000;

    private static FailureGroupStatus status() {
        FailureGroupStatus status = new FailureGroupStatus();
        status.epoch = 7L;
        status.fuse = FailureGroupStatus.FuseState.Burnt;
        return status;
    }

    @Test
    void groupWithoutAStatusIsRestoredAtEpochZeroWithoutAFuse() {
        assertThat(StatusReader.stored(Optional.empty(), NOW))
                .isEqualTo(RestoredStatus.of(new EpochState(0, Fuse.NONE)));
    }

    @Test
    void statusOfAnEarlierReleaseIsRestoredWithNoTimeLost() {
        assertThat(StatusReader.stored(Optional.of(status()), NOW).timeLost()).isEqualTo(TimeLost.NONE);
    }

    @Test
    void newLeaderRestoresTimeLostFromTheStatusAndWritesItUnchanged() {
        String json = """
                {"interruptions":2,"seconds":17,"memberSeconds":68,"lastSeconds":15,\
                "ongoing":{"since":"2026-01-01T00:00:00.250Z","epoch":7,"members":4,"awaitsStep":true}}""";
        FailureGroupStatus status = status();
        status.fuse = FailureGroupStatus.FuseState.Forming;
        status.step = 5L;
        status.timeLost = Serialization.unmarshal(json, TimeLostStatus.class);
        RestoredStatus stored = StatusReader.stored(Optional.of(status), NOW);
        assertThat(stored.hasStep()).isTrue();

        GroupController next = new GroupController(new TestingSpec().spec(), stored, new AgentStates(), NOW);
        next.evaluate(List.of(new TestingPod("a").labels(Map.of("app", "cart")).fact()), Set.of(), NOW, Instant.EPOCH);
        FailureGroupStatus written =
                StatusComposer.compose(next.state().orElseThrow(), Optional.empty(), Instant.EPOCH);

        assertThat(Serialization.asJson(StatusComposer.summary(written).timeLost))
                .isEqualTo(json);
    }

    @Test
    void hangsAndAContinuedInterruptionAreRestored() {
        FailureGroupStatus status = Serialization.unmarshal("""
                {"hang": {"since": "1970-01-01T00:00:50Z", "seconds": 9},
                 "timeLost": {"measuredInterruptions": 2,
                   "ongoing": {"since": "1970-01-01T00:00:30Z", "epoch": 7, "members": 4, "awaitsProgress": true},
                   "remainder": {"since": "1970-01-01T00:00:30Z", "epoch": 7, "members": 4, "awaitsProgress": true},
                   "hangs": {"count": 3, "seconds": 20, "recent": [{"since": "1970-01-01T00:00:10Z", "seconds": 5}, {}]}}}
                """, FailureGroupStatus.class);
        var rest = Optional.of(new TimeLost.Interruption(Instant.ofEpochSecond(30), 7, 4, TimeLost.End.PROGRESS));
        Hangs.Span ended = new Hangs.Span(Instant.ofEpochSecond(10), 5);
        Hangs hangs = new Hangs(3, 20, List.of(ended), Optional.of(new Hangs.Span(Instant.ofEpochSecond(50), 9)));

        assertThat(TimeLostReader.timeLost(status)).isEqualTo(new TimeLost(0, 0, 0, 0, rest, 2, rest, hangs));
    }

    @Test
    void storedInterruptionWithAnInvalidStartTimeIsDropped() {
        FailureGroupStatus status = status();
        status.timeLost = Serialization.unmarshal("{\"ongoing\":{\"since\":\"noon\"}}", TimeLostStatus.class);
        assertThat(StatusReader.stored(Optional.of(status), NOW).timeLost()).isEqualTo(TimeLost.NONE);
    }

    @Test
    void incidentRestoredFromTheStatusKeepsItsPodsAndTime() {
        FailureGroupStatus status = status();
        IncidentStatus incident = new IncidentStatus();
        incident.id = "7-1";
        incident.epoch = 7L;
        incident.cause = "Unreachable a";
        incident.podUIDs = List.of("uid-a");
        incident.at = "2026-01-01T00:00:00Z";
        status.incidents = List.of(incident);
        assertThat(StatusReader.stored(Optional.of(status), NOW).incidents())
                .singleElement()
                .satisfies(read -> {
                    assertThat(read.subjects()).containsExactly("uid-a");
                    assertThat(read.at()).isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
                });
    }

    /** An operator that begins with it may not act before the agents say it again. */
    @Test
    void suspectRestoredWithoutVotersKeepsItsEpochAndIsUncorroborated() {
        FailureGroupStatus status = status();
        SuspectStatus suspect = new SuspectStatus();
        suspect.podUID = "uid-a";
        suspect.verdict = "Unreachable";
        suspect.epoch = 6L;
        status.suspects = List.of(suspect);
        assertThat(StatusReader.stored(Optional.of(status), NOW).cases())
                .singleElement()
                .satisfies(read -> {
                    assertThat(read.epoch()).isEqualTo(6);
                    assertThat(read.openedNanos()).isEqualTo(NOW);
                    assertThat(read.uncorroborated()).isTrue();
                });
        suspect.epoch = null;
        assertThat(StatusReader.stored(Optional.of(status), NOW).cases().get(0).epoch())
                .isEqualTo(7);
    }

    @Test
    void suspectRestoredWithVotersKeepsThemAndIsCorroborated() {
        FailureGroupStatus status = status();
        SuspectStatus suspect = new SuspectStatus();
        suspect.podUID = "uid-a";
        SuspectStatus.Voter voter = new SuspectStatus.Voter();
        voter.podUID = "uid-b";
        voter.nodeName = "node-b";
        voter.zone = "zone-b";
        suspect.voters = List.of(voter);
        status.suspects = List.of(suspect);
        assertThat(StatusReader.stored(Optional.of(status), NOW).cases())
                .singleElement()
                .satisfies(read -> {
                    assertThat(read.uncorroborated()).isFalse();
                    assertThat(read.voters()).containsExactly(new Vote("uid-b", "node-b", "zone-b", true));
                });
    }

    @Test
    void storedIncidentWithoutAnEpochIsDroppedAndAnInvalidTimeIsReset() {
        FailureGroupStatus status = status();
        IncidentStatus nameless = new IncidentStatus();
        IncidentStatus timeless = new IncidentStatus();
        timeless.epoch = 3L;
        timeless.at = "yesterday";
        status.incidents = List.of(nameless, timeless);
        assertThat(StatusReader.stored(Optional.of(status), NOW).incidents())
                .singleElement()
                .satisfies(read -> assertThat(read.at()).isEqualTo(Instant.EPOCH));
    }
}
