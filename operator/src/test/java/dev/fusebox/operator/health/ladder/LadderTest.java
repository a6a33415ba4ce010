package dev.fusebox.operator.health.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.NewPodRules;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Story} explains the words. */
class LadderTest {
    private static final String ONCE = "9:e@a1x";
    private static final String TWICE = "9:e@a1x 9:e@a1x";
    private static final String IN_TWO_PODS = TWICE + " 9:e@a2x";
    private static final String MOVES = "ANOTHER_NODE REPEATED_FAILURE";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one crash                  | 9:e@a1x                                | RESTART
            two unrelated crashes      | 900:e#1@a1x 900:f#2@a1x                | RESTART
            one crash of each pod      | 9:e@a1x 9:e@b1y                        | RESTART
            no further, another error  | 900:e#1@a1x 9:f#1@a1x                  | NEW_POD RESTART_FAILED
            the error returns          | 7200:e@a1x 21599:e@a1x                 | NEW_POD RESTART_FAILED
            after six hours            | 7200:e@a1x 21600:e@a1x                 | RESTART
            in the new pod too         | 7200:e@a1x 7200:e@a1x 7200:e@a2x       | ANOTHER_NODE REPEATED_FAILURE
            also on another node       | 7200:e@a1x 7200:e@b1y 7200:e@a2x       | NEW_POD RESTART_FAILED
            also in all pods           | 9:e@a1x 9:e 9:e@a2x                    | RESTART
            two ranks in turn          | 9:e@a1x 9:e@b1y 9:e@a1x                | NEW_POD RESTART_FAILED
            elsewhere, but got over    | 9:e#1@b1y 9:e#2@a1x 9:e#2@a2x          | ANOTHER_NODE REPEATED_FAILURE
            another error elsewhere    | 9:f#2@b1y 9:e#2@a1x 9:e#2@a2x          | ANOTHER_NODE REPEATED_FAILURE
            it has followed the rank   | 9:e@a1x 9:e@a2y 9:e@a2y                | RESTART
            four failures              | 9:e 9:e 9:e 9:e                        | RESTART
            five failures              | 9:e 9:e 9:e 9:e 9:e                    | HAND_OVER NO_PROGRESS
            five that get further      | 9:e#1 9:e#2 9:e#3 9:e#4 9:e#5          | RESTART
            a new pod is untried       | 9:e 9:e 9:e 9:e@a1x 9:e@a1x            | NEW_POD RESTART_FAILED
            the pod has just moved     | 9:e 9:e 9:e 9:e 9:e>ANOTHER_NODE       | RESTART
            a fatal exit code          | 9:e=42@a1x 9:e=42@a1x                  | HAND_OVER FATAL_CODE
            """)
    void climbsOnlyWhenTheLastStepHasNotHelped(String situation, String words, String answer) {
        assertThat(new Story(words).answer()).as(situation).isEqualTo(answer);
    }

    @Test
    void evidenceFromOutsideMovesAPodAtOnce() {
        expect(ONCE, s -> s.unhealthyDevice = true, "ANOTHER_NODE UNHEALTHY_DEVICE");
        expect(ONCE, s -> s.listedCondition = true, "ANOTHER_NODE NODE_CONDITION");
    }

    @ParameterizedTest
    @CsvSource({"FREE, NEW_POD CLOSED_NODE", "OWN_VOLUME, RESTART", "PINNED, RESTART"})
    void podLeavesAClosedNodeUnlessItMayBeTiedToIt(Placement placement, String answer) {
        for (String words : List.of(ONCE, TWICE)) {
            expect(
                    words,
                    s -> {
                        s.closed = true;
                        s.newPod = new NewPodRules(1, false, placement);
                    },
                    answer);
        }
    }

    @Test
    void stepThatIsForbiddenOrBlockedOrCannotHelpIsSkipped() {
        expect(TWICE, s -> s.forbidden = Set.of(Step.NEW_POD), "RESTART");
        expect(TWICE, s -> s.blocked = Set.of(Step.NEW_POD), "RESTART");
        expect(TWICE, s -> s.ending = true, "RESTART");
        expect(TWICE, s -> s.newPod = evictions(0), "RESTART");
        expect(IN_TWO_PODS, s -> s.newPod = new NewPodRules(1, false, Placement.PINNED), "RESTART");
        expect("7200:e@a1x 7200:e@a2x", s -> s.blocked = Set.of(Step.ANOTHER_NODE), "NEW_POD RESTART_FAILED");
        expect("9:e ".repeat(5), s -> s.forbidden = Set.of(Step.HAND_OVER), "RESTART");
        expect("9:e=42@a1x 9:e=42@a1x", s -> s.forbidden = Set.of(Step.HAND_OVER), "NEW_POD RESTART_FAILED");
    }

    @Test
    void nodeIsAccusedByAPodThatHasGoneAndNotByANeighbour() {
        expect("9:e@a1x 9:e@a2x", s -> s.others.add(s.pod("a1x")), "NEW_POD RESTART_FAILED");
        expect(IN_TWO_PODS, s -> s.ending = true, MOVES);
        expect("9:e@b1x 9:e@a1x", s -> s.others.add(s.pod("b1x")), "NEW_POD RESTART_FAILED");
    }

    @ParameterizedTest
    @CsvSource({"3, " + MOVES, "4, HAND_OVER NO_PROGRESS"})
    void jobThatAlwaysReturnsToItsNodeIsMovedFourTimes(int moves, String answer) {
        assertThat(new Story("9:e@a1x>ANOTHER_NODE ".repeat(moves) + "9:e@a2x").answer())
                .isEqualTo(answer);
    }

    @Test
    void usersLimitReplacesTheFive() {
        expect("9:e ".repeat(5), s -> s.userLimit = 6, "RESTART");
        assertThat(why(new Story("9:e>ANOTHER_NODE").with(s -> s.userLimit = 1)))
                .contains("allow no restart");
        assertThat(why(new Story("9:e 9:e").with(s -> s.userLimit = 2))).contains("2 times");
    }

    @ParameterizedTest
    @CsvSource({
        "9:e, HAND_OVER, 1, false, FAILS_IN_GROUP",
        "9:e, RESTART, 1, false, NO_PROGRESS",
        "9:e, HAND_OVER, 0, false, NO_PROGRESS",
        "9:e, HAND_OVER, 1, true, NO_PROGRESS",
        "9:e#1, HAND_OVER, 1, false, NO_PROGRESS",
        "600:e, HAND_OVER, 1, false, NO_PROGRESS"
    })
    void commandsGoOnAloneOnlyIfTheyNeverGotGoingAndNewContainersHaveNotHelped(
            String run, Step fifth, int restarts, boolean needRanks, String kind) {
        expect(
                (run + " ").repeat(4) + run + ">" + fifth + " " + run,
                s -> {
                    s.restarts = restarts;
                    s.needsRanks = needRanks;
                },
                "HAND_OVER " + kind);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, true, 600:nan 2:gpg",
        "true, true, true, 600 2:gpg",
        "false, false, true, 600:nan 2:gpg",
        "false, true, false, 600:nan 2:gpg",
        "false, true, true, 600:nan 2:nan",
        "false, true, true, 600:nan 600:gpg",
        "false, true, true, 9000:nan 3600:gpg",
        "false, true, true, 600:nan#5 20:disk#6"
    })
    void onlyAFirstRestartThatFailsSoonerWithAnotherErrorNeedsNewContainers(
            boolean needs, boolean first, boolean recreates, String words) {
        Story story = new Story(words);
        story.firstRestart = first;
        story.recreatesAllPods = recreates;

        assertThat(why(story).startsWith("The first restart of a1x")).isEqualTo(needs);
    }

    @Test
    void commandThatIsNotWrappedNeedsNewPods() {
        Story story = new Story(ONCE)
                .with(s -> s.others.add(new TestingPod("plain").named("plain").fact()));
        assertThat(story.answer()).isEqualTo("RESTART");

        story.recreatesAllPods = true;
        assertThat(why(story)).contains("plain is not wrapped");
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, , 0, 2",
        "true, false, , 0, 45",
        "false, true, , 0, 45",
        "true, false, b is cut off, 0, 10",
        "false, true, b is cut off, 1, 20",
        "false, true, b is cut off, 999, 45"
    })
    void noWaitIsFinal(boolean survivor, boolean spare, @Nullable String blocker, int handOvers, int minutes) {
        Story story = new Story("600");
        story.newPod = new NewPodRules(1, spare, Placement.FREE);
        story.history = story.history.with(new History.Standstill(0, handOvers, false));
        for (int early = 0; early < 2; early++) {
            story.holdUp = new Facts.HoldUp(
                    Map.of(),
                    Map.of(),
                    Optional.of(new Facts.Waiting(60L * minutes - early, survivor, Optional.ofNullable(blocker))));
            assertThat(why(story))
                    .isEqualTo(
                            early > 0
                                    ? ""
                                    : "No epoch could begin for " + minutes + " minutes"
                                            + (blocker == null ? "." : ", because b is cut off."));
        }
    }

    @Test
    void lostPodIsReplacedUnlessThatEndsTheWorkload() {
        expect("9", s -> lose(s, Ground.NO_ANSWER), "NEW_POD NO_ANSWER");
        expect("9", s -> lose(s, Ground.NO_ANSWER).forbidden = Set.of(Step.NEW_POD), "RESTART");
        expect(
                "9",
                s -> lose(s.with(its -> its.newPod = evictions(0)), Ground.NO_ANSWER),
                "NEW_POD NO_ANSWER WOULD_END_WORKLOAD");
    }

    @Test
    void secondPodThatDoesNotAnswerOnALiveNodeAccusesIt() {
        expect("9 lost@a1x 900", s -> lose(s, Ground.NO_ANSWER), "NEW_POD NO_ANSWER");
        expect("9 lost@a1x", s -> lose(s, Ground.NO_ANSWER), MOVES + " NO_ANSWER");
        expect("9 lost@a1x", s -> lose(s, Ground.SILENT_NODE), "NEW_POD SILENT_NODE");
        expect("9 lost@b1y lost@a1x", s -> lose(s, Ground.NO_ANSWER), "NEW_POD NO_ANSWER");
    }

    @ParameterizedTest
    @CsvSource({"2, false, 2", "1, false, 0", "1, true, 2"})
    void lifelessJobGetsNewPodsIfItSurvivesAllTheirEvictions(int left, boolean recreates, int orders) {
        Story story = new Story("9");
        story.newPod = evictions(left);
        story.recreatesAllPods = recreates;
        RemovalId id = new RemovalId(RemovalId.Kind.RENEW, 1, RemovalId.ALL_RANKS, 1);
        story.holdUp = new Facts.HoldUp(Map.of(), Map.of(story.pod("a1x"), id, story.pod("b1y"), id), Optional.empty());

        assertThat(story.decide().removals()).hasSize(orders);
    }

    @ParameterizedTest
    @CsvSource({
        "'', REPEATED_FAILURE, 59, ''",
        "'', REPEATED_FAILURE, 60, no other room",
        "'', NODE_CONDITION, 9000, ''",
        "'', UNHEALTHY_DEVICE, 9000, ''",
        "9:e@a3x>ANOTHER_NODE, REPEATED_FAILURE, 119, ''",
        "9:e@a3x>ANOTHER_NODE, REPEATED_FAILURE, 120, no other room",
        "900:e@a3y, REPEATED_FAILURE, 0, same way",
        "9:e@b1y, NODE_CONDITION, 0, same way",
        "900:e@b1y, REPEATED_FAILURE, 0, ''",
        "9:f@a3y, REPEATED_FAILURE, 0, ''"
    })
    void nodeIsGivenBackIfTheFailureFollowsOrNothingButFailuresAccuseItAndNoRoomIsLeft(
            String later, Ground ground, int withoutRoom, String why) {
        Story story = new Story("9:f@a0x 9:e@a1y 90:e 9:e@a2x>ANOTHER_NODE " + later);
        BadNodeMark mark = new BadNodeMark(
                "ml/job",
                new RemovalId(RemovalId.Kind.MOVE, 4, RemovalId.rankOf(story.pod("a2x")), 1),
                ground.text(),
                Instant.EPOCH);

        Optional<String> found = Ladder.acquittal(story.history, "x", mark, Duration.ofSeconds(withoutRoom));

        assertThat(found.isEmpty()).isEqualTo(why.isEmpty());
        assertThat(found.orElse("")).contains(why);
    }

    private static Story lose(Story story, Ground ground) {
        story.holdUp = new Facts.HoldUp(
                Map.of(
                        story.pod("a2x"),
                        new Removal(
                                ground,
                                new RemovalId(
                                        RemovalId.Kind.REPLACE,
                                        1,
                                        "a",
                                        story.last().end() == Attempt.End.UNANSWERED ? 2 : 1),
                                List.of())),
                Map.of(),
                Optional.empty());
        return story;
    }

    private static NewPodRules evictions(int left) {
        return new NewPodRules(left, false, Placement.FREE);
    }

    private static String why(Story story) {
        return story.decide().handOver().map(HandOver::why).orElse("");
    }

    private static void expect(String words, Consumer<Story> change, String answer) {
        assertThat(new Story(words).with(change).answer()).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({"NO_ANSWER, 3, 1, true", "NO_ANSWER, 2, 1, false", "NO_ANSWER, 3, 0, false", "NO_OPERATOR, 3, 1, false"
    })
    void survivorsThatTwoNewPodsHaveNotReachedAreHandedOverEarly(Ground ground, int round, int retries, boolean early) {
        Story story = new Story("600").with(s -> s.newPod = evictions(retries));
        Removal lost = new Removal(ground, new RemovalId(RemovalId.Kind.REPLACE, 1, "b", round), List.of());
        story.holdUp = new Facts.HoldUp(
                Map.of(story.pod("b3y"), lost), Map.of(), Optional.of(new Facts.Waiting(120, true, Optional.empty())));

        assertThat(story.decide().handOver().isPresent()).isEqualTo(early);
    }
}
