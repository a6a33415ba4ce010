package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.SuspectStatus;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.status.EndedGroup;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is applied, seen as the API server sees it. */
class GroupSyncTest {
    private static FailureGroup group() {
        FailureGroup group = new FailureGroup();
        group.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("g")
                .withResourceVersion("7")
                .build());
        return group;
    }

    /** A field that server-side apply sees, be it null, changes hands; and one that its owner no longer sends is removed. */
    @Test
    void statusApplyOmitsTheFieldsThatAnotherManagerOwns() {
        FailureGroupStatus status = new FailureGroupStatus();
        status.epoch = 3L;
        status.unknownFields.put("leaderEpoch", 4L);
        status.unknownFields.put("intent", Map.of("id", "i-1"));
        String sent = Serialization.asJson(GroupSync.document(group(), status));
        assertThat(sent).contains("\"epoch\":3").doesNotContain("leaderEpoch", "intent", "null");
    }

    @Test
    void statusApplyOmitsUnsetFieldsInsteadOfSendingNull() {
        FailureGroupStatus status = new FailureGroupStatus();
        SuspectStatus suspect = new SuspectStatus();
        suspect.podUID = "u";
        IncidentStatus incident = new IncidentStatus();
        incident.id = "1-1";
        status.suspects = List.of(suspect);
        status.incidents = List.of(incident);
        assertThat(Serialization.asJson(GroupSync.document(group(), status))).doesNotContain("null");
    }

    @Test
    void statusApplyCarriesTheResourceVersionThatWasRead() {
        assertThat(GroupSync.document(group(), new FailureGroupStatus())
                        .getMetadata()
                        .getResourceVersion())
                .isEqualTo("7");
    }

    @Test
    void cachedGroupIsReadAgainOnlyIfItMayLackAWrite() {
        Moment now = new Moment(0, Instant.EPOCH, true, 0);
        Hub hub = new Hub(Grants.DEFAULT, now, effect -> {});
        GroupSync sync = new GroupSync(hub, input -> hub.receive(input, now));
        hub.receive(new HubInput.RoleChanged(true), now);
        assertThat(sync.mustRead(version("7"))).as("first in this term").isTrue();

        sync.sync(version("7"), 0, Instant.EPOCH);
        for (long tick = 1; tick <= 10; tick++) {
            hub.advance(new Moment(tick * 200_000_000L, Instant.EPOCH, true, 0));
        }
        FailureGroup written = version("8");
        written.setStatus(sync.sync(version("7"), 0, Instant.EPOCH).orElseThrow());
        assertThat(sync.mustRead(version("7")))
                .as("before the watch has the write")
                .isTrue();
        assertThat(sync.mustRead(written)).isFalse();

        written.getMetadata().setGeneration(2L);
        assertThat(sync.mustRead(written)).as("with another spec").isTrue();
        written.getMetadata().setGeneration(1L);
        written.getStatus().epoch = 8L;
        assertThat(sync.mustRead(written))
                .as("with the status of another writer")
                .isTrue();
    }

    @Test
    void statusHasTheProfileAndAGapThatTheHubGotBeforeTheGroupAndThenStaysTheSame() {
        Moment now = new Moment(0, Instant.EPOCH, true, 0);
        Hub hub = new Hub(Grants.DEFAULT, now, effect -> {});
        GroupSync sync = new GroupSync(hub, input -> hub.receive(input, now));
        FailureGroup group = version("7");
        group.getMetadata().setLabels(Map.of("fusebox.dev/profile", "serving"));
        group.getMetadata().setAnnotations(Map.of("fusebox.dev/ranks", "controller"));
        WorkloadGap gap = new WorkloadGap(WorkloadGap.Kind.READINESS_NOT_APPLIED, "Why.");
        hub.receive(new HubInput.RoleChanged(true), now);
        hub.receive(new HubInput.GapsRead("shop/g", "u", List.of(gap)), now);
        hub.receive(
                new HubInput.PodChanged(
                        new TestingPod("a").labels(Map.of("app", "cart")).fact()),
                now);
        sync.sync(group, 0, Instant.EPOCH);
        for (long tick = 1; tick <= 10; tick++) {
            hub.advance(new Moment(tick * 200_000_000L, Instant.EPOCH, true, 0));
        }
        FailureGroupStatus status = sync.sync(group, 0, Instant.EPOCH).orElseThrow();
        assertThat(status.protection.profile).isEqualTo("serving");
        assertThat(status.type).isEqualTo("ClusteredService");
        assertThat(status.protection.faults.getFirst().outcome).isEqualTo("Unnoticed");
        assertThat(status.problems)
                .extracting(problem -> problem.reason)
                .containsExactly("TooFewMembers", "ReadinessNotApplied");

        group.setStatus(status);
        FailureGroup stored = Serialization.unmarshal(Serialization.asJson(group), FailureGroup.class);
        assertThat(GroupSync.hasStatus(
                        stored,
                        sync.sync(stored, 0, Instant.EPOCH.plusSeconds(60)).orElseThrow()))
                .isTrue();
    }

    @Test
    void endedGroupLeavesTheHubAndItsLastStatusHasOnlyThePast() {
        Moment now = new Moment(0, Instant.EPOCH, true, 0);
        Hub hub = new Hub(Grants.DEFAULT, now, effect -> {});
        GroupSync sync = new GroupSync(hub, input -> hub.receive(input, now));
        hub.receive(new HubInput.RoleChanged(true), now);
        sync.sync(version("7"), 0, Instant.EPOCH);
        for (long tick = 1; tick <= 10; tick++) {
            hub.advance(new Moment(tick * 200_000_000L, Instant.EPOCH, true, 0));
        }
        assertThat(hub.all()).hasSize(1);

        FailureGroup ended = version("8");
        ended.getSpec().selector.matchLabels.put(EndedGroup.KEY, "true");
        sync.sync(ended, 0, Instant.EPOCH);
        assertThat(hub.all()).as("the source of its metrics and alerts").isEmpty();

        ended.setStatus(Serialization.unmarshal("""
                fuse: Burnt
                incidents: [{id: 1-1, firstError: {pod: train-0}}]
                problems: [{reason: RepeatedFailure, severity: Error}]
                conditions: [{type: Stalled, status: 'True', reason: RepeatedFailure}]
                timeLost: {seconds: 7, ongoing: {since: '1970-01-01T00:00:30Z'}}
                runTime: {since: '1970-01-01T00:00:00Z', seconds: 0}
                """, FailureGroupStatus.class));
        FailureGroupStatus last = sync.sync(ended, 0, Instant.ofEpochSecond(60)).orElseThrow();
        assertThat(Serialization.asJson(GroupSync.document(ended, last)))
                .contains("train-0", "\"reason\":\"Ended\"", "\"seconds\":7", "\"seconds\":60")
                .doesNotContain("RepeatedFailure", "Burnt", "since");

        ended.setStatus(last);
        assertThat(sync.sync(ended, 0, Instant.ofEpochSecond(120))).isEmpty();
    }

    private static FailureGroup version(String version) {
        return Serialization.unmarshal("""
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {namespace: shop, name: g, uid: u, generation: 1, resourceVersion: "%s"}
                spec: {selector: {matchLabels: {app: cart}}}
                """.formatted(version), FailureGroup.class);
    }
}
