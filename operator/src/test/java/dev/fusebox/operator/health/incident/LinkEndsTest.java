package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.ErrorTraits;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LinkEndsTest {
    private static final String UNNAMED = "";

    private final EpochEvidence evidence = new EpochEvidence();

    LinkEndsTest() {
        List.of("a", "b", "c", "d").forEach(uid -> member(uid, "address-of-" + uid));
    }

    private void member(String uid, String address) {
        evidence.add(new TestingPod(uid).address(address).fact(), true);
        evidence.add(uid, new ReceivedBurn(GroupReport.getDefaultInstance(), Optional.empty(), false), true);
    }

    private void fails(String uid, Symptom symptom, String peerAddress, long atMillis) {
        ErrorTraits traits =
                ErrorTraits.newBuilder().setPeerAddress(peerAddress).build();
        evidence.add(new CommandReport(
                uid,
                uid,
                CommandFailure.getDefaultInstance(),
                symptom,
                TimeUnit.MILLISECONDS.toNanos(atMillis),
                "",
                traits));
    }

    private List<String> ends(String... exited) {
        return LinkEnds.of(evidence, List.of(exited)::contains);
    }

    private void loses(String uid, String peer, long atMillis) {
        fails(uid, Symptom.LOST_PEER, peer.isEmpty() ? "" : "address-of-" + peer, atMillis);
    }

    @Test
    void linkExplainsAFailureOnlyIfEveryCommandHasLostAPeer() {
        assertThat(LinkEnds.explains(evidence)).isFalse();
        loses("a", "b", 0);
        assertThat(LinkEnds.explains(evidence)).isTrue();
        fails("b", Symptom.RAISED, "", 0);
        assertThat(LinkEnds.explains(evidence)).isFalse();
    }

    @Test
    void oneConnectionPointsToBothOfItsEnds() {
        loses("a", "b", 0);
        loses("c", UNNAMED, 0);

        assertThat(ends()).containsExactly("a", "b");
    }

    @Test
    void noLinkIsSuspectedWhenAMemberHasBeenDeclaredFailed() {
        loses("a", UNNAMED, 0);
        loses("b", UNNAMED, 0);
        evidence.verdicts.put("c", new PodLoss("c", "c", PodLoss.Kind.DECLARED_FAILED, VerdictKind.UNREACHABLE, "", 0));

        assertThat(ends()).isEmpty();
    }

    @Test
    void noLinkIsSuspectedWhileAMemberIsSilent() {
        loses("a", UNNAMED, 0);
        loses("b", UNNAMED, 0);
        evidence.burns.remove("c");

        assertThat(ends()).isEmpty();
    }

    @Test
    void noLinkIsSuspectedWhenAMemberHasExitedWithoutAnError() {
        loses("a", UNNAMED, 0);
        loses("b", UNNAMED, 0);

        assertThat(ends("c")).isEmpty();
        assertThat(ends("a")).containsExactly("a", "b");
    }

    @Test
    void severalConnectionsPointToThePodThatTheyShare() {
        loses("a", "b", 0);
        loses("b", "c", 1_999);

        assertThat(ends()).containsExactly("b");
    }

    @Test
    void twoSeparateConnectionsPointToTheirEndsUnlessTheseAreAllPods() {
        loses("a", "b", 0);
        loses("c", "d", 0);
        assertThat(ends()).isEmpty();

        member("e", "address-of-e");
        assertThat(ends()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void neighboursOfTwoDeadLinksInARingPointToThoseTwoPods() {
        List.of("e", "f").forEach(uid -> member(uid, "address-of-" + uid));
        loses("a", "b", 0);
        loses("c", "b", 0);
        loses("d", "e", 0);
        loses("f", "e", 0);

        assertThat(ends()).containsExactly("b", "e");
    }

    @Test
    void connectionsThatNeedThreeDeadLinksPointToNoPod() {
        List.of("e", "f", "g").forEach(uid -> member(uid, "address-of-" + uid));
        loses("a", "b", 0);
        loses("c", "d", 0);
        loses("e", "f", 0);

        assertThat(ends()).isEmpty();
    }

    @Test
    void errorsTwoSecondsAfterTheFirstDoNotCount() {
        loses("a", "b", 2_000);
        loses("c", "d", 0);

        assertThat(ends()).containsExactly("c", "d");
    }

    @Test
    void errorsWithoutAddressesPointToTheirPodsUnlessTheseAreAllOrMoreThanFour() {
        loses("a", UNNAMED, 0);
        loses("b", UNNAMED, 100);
        assertThat(ends()).containsExactly("a", "b");

        loses("c", UNNAMED, 200);
        assertThat(ends()).containsExactly("a", "b", "c");

        loses("d", UNNAMED, 200);
        assertThat(ends()).isEmpty();

        List.of("e", "f").forEach(uid -> member(uid, "address-of-" + uid));
        assertThat(ends()).containsExactly("a", "b", "c", "d");

        loses("e", UNNAMED, 200);
        assertThat(ends()).isEmpty();
    }

    @Test
    void addressOfSeveralPodsOrOfNoMemberNamesNoPeer() {
        member("e", "address-of-d");
        loses("a", "d", 0);
        loses("b", "a-stranger", 0);

        assertThat(ends()).containsExactly("a", "b");
    }
}
