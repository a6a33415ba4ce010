package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Time advances only in {@link #run}. */
class PlannedExitsTest {
    private static final Notice LEFT = new Notice.MemberLeft(new GroupEpoch("g", 1), new MemberId("other"));
    private static final Notice BURNT = new Notice.FuseBurnt(
            new GroupEpoch("g", 1), BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), new MemberId("self"), ""), 0);
    private static final long MS = 1_000_000;

    private long now;
    private final List<Call> calls = new ArrayList<>();
    private final List<String> reported = new ArrayList<>();
    private final PlannedExits exits = ends(0);

    private PlannedExits ends(long quietPatienceNanos) {
        return new PlannedExits(
                this::say, () -> reported.add("leave"), List::of, this::after, () -> quietPatienceNanos, () -> now);
    }

    private record Call(long at, Runnable action) {}

    private void say(Input input) {
        reported.add(input instanceof Input.ApplicationHealthy ? "well" : "failing");
    }

    private Runnable after(long nanos, Runnable action) {
        Call call = new Call(now + nanos, action);
        calls.add(call);
        return () -> calls.remove(call);
    }

    private void run(long milliseconds) {
        long end = now + milliseconds * MS;
        for (Optional<Call> next = next(end); next.isPresent(); next = next(end)) {
            calls.remove(next.get());
            now = next.get().at();
            next.get().action().run();
        }
        now = end;
    }

    private Optional<Call> next(long end) {
        return calls.stream().filter(call -> call.at() <= end).min(Comparator.comparingLong(Call::at));
    }

    @Test
    void inAQuietGroupAnEndIsAFailureAtOnce() {
        exits.opened();
        exits.closed();
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void whereMembersGoAsPlannedTheKubeletHasTimeToExplainIt() {
        exits.opened();
        exits.onNotice(LEFT, now);
        exits.closed();
        run(700);
        exits.terminationBegins();
        run(2_000);
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void aMemberLeavesWhenTheLastLifelineOfATerminatingPodCloses() {
        exits.opened();
        exits.opened();
        exits.terminationBegins();
        assertThat(reported).containsExactly("well", "well");
        exits.closed();
        run(60_000);
        assertThat(reported).containsExactly("well", "well");
        exits.closed();
        assertThat(reported).containsExactly("well", "well", "leave");
    }

    @Test
    void theHookExplainsAnEndJustBeforeItWhereALifelineIsStillHeld() {
        exits.opened();
        exits.opened();
        exits.closed();
        run(50);
        exits.terminationBegins();
        assertThat(reported).containsExactly("well", "well", "failing", "well");
        exits.closed();
        assertThat(reported).endsWith("well", "leave");
    }

    @Test
    void aHookThatStartsAProgramExplainsAnEndInAQuietGroupToo() {
        PlannedExits patient = ends(PlannedExits.EXEC_HOOK_NANOS);
        patient.opened();
        patient.closed();
        run(299);
        patient.terminationBegins();
        run(2_000);
        assertThat(reported).containsExactly("well", "leave");

        patient.opened();
        patient.closed();
        run(299);
        assertThat(reported).containsExactly("well", "leave", "well");
        run(1);
        assertThat(reported).containsExactly("well", "leave", "well", "failing");
    }

    @Test
    void aWordOverTheNetworkDelaysAFailureForABoundedTime() {
        exits.opened();
        exits.onNetworkPrestop();
        run(20_000);
        exits.closed();
        run(99_999);
        assertThat(reported).containsExactly("well");
        assertThat(exits.terminating()).isTrue();
        run(1);
        assertThat(reported).containsExactly("well", "failing");
        assertThat(exits.terminating()).isFalse();
    }

    @Test
    void aWordOverTheNetworkExplainsAnEndJustBeforeIt() {
        exits.opened();
        exits.closed();
        run(50);
        exits.onNetworkPrestop();
        run(60_000);
        assertThat(reported).containsExactly("well", "failing", "well");
        assertThat(exits.terminating()).isTrue();
    }

    @Test
    void repeatedWordsOverTheNetworkDoNotDelayAFailureFurther() {
        exits.opened();
        exits.onNetworkPrestop();
        exits.closed();
        run(60_000);
        exits.onNetworkPrestop();
        run(60_000);
        assertThat(reported).containsExactly("well", "failing");
    }

    /** Models an application that starts over after each burn. */
    @Test
    void afterAWordOverTheNetworkANewLifelineIsWatchedAsBefore() {
        exits.opened();
        exits.onNetworkPrestop();
        exits.onNotice(BURNT, now);
        exits.closed();
        run(5);
        exits.opened();
        run(200_000);
        assertThat(reported).containsExactly("well", "well");
        exits.closed();
        assertThat(reported).containsExactly("well", "well", "failing");
    }

    @Test
    void whatNobodyExplainsIsAFailure() {
        exits.opened();
        exits.onNotice(LEFT, now);
        exits.closed();
        run(799);
        assertThat(reported).containsExactly("well");
        run(1);
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void aContainerThatIsStartedAgainHadFailed() {
        exits.opened();
        exits.onNotice(LEFT, now);
        exits.closed();
        run(400);
        exits.opened();
        run(140);
        assertThat(reported).as("nobody was told yet").containsExactly("well", "failing");
        exits.onNotice(BURNT, now);
        run(2_000);
        assertThat(reported).containsExactly("well", "failing", "well");
    }

    @Test
    void soHadOneThatComesJustAfterTheWait() {
        exits.opened();
        exits.onNotice(LEFT, now);
        exits.closed();
        run(850);
        exits.opened();
        assertThat(reported).containsExactly("well", "failing");
        run(1_000);
        assertThat(reported).as("a group that forms tells nobody").containsExactly("well", "failing", "well");
    }

    @Test
    void anotherLifelineOfTheSameApplicationIsNone() {
        exits.opened();
        exits.onNotice(LEFT, now);
        exits.closed();
        run(20);
        exits.opened();
        run(2_000);
        assertThat(reported).containsExactly("well", "well");
    }

    @Test
    void halfAMinuteLaterTheGroupIsQuietAgain() {
        exits.onNotice(LEFT, now);
        run(20_000);
        exits.onNotice(LEFT, now);
        run(29_999);
        exits.closed();
        assertThat(reported).isEmpty();
        run(1_000);
        exits.closed();
        assertThat(reported).containsExactly("failing", "failing");
    }
}
