package dev.fusebox.core.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WitnessesTest {
    private final VirtualGroup group = new VirtualGroup(5, 5, 5).formed();
    private final GroupEpoch epoch = group.node(0).member.rosters().getFirst().groupEpoch();

    /** Lets member 0 ask, and returns whether it has a contact from the time of that request. */
    private boolean isConfirmed() {
        long sentNanos = group.now();
        group.give(0, new Input.ContactWanted(epoch, 30_000));
        group.run(50);
        return group.node(0).member.contactNanos(epoch) == sentNanos;
    }

    private void burnAt(int number) {
        group.give(number, new Input.Signalled(epoch.group(), Trigger.REQUESTED, "test"));
    }

    @Test
    void contactCountsFromTheRequestAndNeedsHalfOfTheWitnesses() {
        group.pause(1);
        group.pause(2);
        assertThat(isConfirmed()).isTrue();

        group.pause(3);
        assertThat(isConfirmed()).isFalse();
    }

    @Test
    void oneOfThreeWitnessesConfirmsNoContact() {
        VirtualGroup four = new VirtualGroup(4, 4, 5).formed();
        four.pause(1);
        four.pause(2);
        long sentNanos = four.now();

        four.give(0, new Input.ContactWanted(epoch, 30_000));
        four.run(50);

        assertThat(four.node(0).member.contactNanos(epoch)).isLessThan(sentNanos);
    }

    @Test
    void memberOfAGroupThatIsNoMeshIsConfirmedByAboutTenWitnesses() {
        VirtualGroup large = new VirtualGroup(70, 35, 5).formed();
        long sentNanos = large.now();
        large.give(0, new Input.ContactWanted(epoch, 30_000));
        large.run(50);
        large.giveAll(new Input.Signalled(epoch.group(), Trigger.REQUESTED, "test"));

        List<LastAnswer> answers = IntStream.range(1, 70)
                .mapToObj(number -> large.node(number).member.lastAnswers())
                .flatMap(List::stream)
                .toList();
        assertThat(large.node(0).member.contactNanos(epoch)).isEqualTo(sentNanos);
        assertThat(answers)
                .hasSizeBetween(5, 15)
                .allMatch(last -> last.request().witnesses() == answers.size());
    }

    @Test
    void answerForATimeAfterTheLastRequestConfirmsNothing() {
        long sentNanos = group.now();
        assertThat(isConfirmed()).isTrue();

        for (int witness = 1; witness < 5; witness++) {
            group.give(0, new Input.Received(VirtualGroup.m(witness), new Message.WitnessAnswer(epoch, sentNanos + 1)));
        }

        assertThat(group.node(0).member.contactNanos(epoch)).isEqualTo(sentNanos);
    }

    @Test
    void witnessNamesItsLastAnswerAfterTheBurnAndGivesNoFurtherOne() {
        long sentNanos = group.now();
        assertThat(isConfirmed()).isTrue();
        assertThat(group.node(1).member.lastAnswers()).isEmpty();

        burnAt(1);
        group.give(1, new Input.Received(VirtualGroup.m(0), new Message.WitnessRequest(epoch, group.now(), 1, 4, 0)));

        assertThat(group.node(1).member.lastAnswers()).singleElement().satisfies(last -> {
            assertThat(last.request()).isEqualTo(new Message.WitnessRequest(epoch, sentNanos, 1, 4, 30_000));
            assertThat(last.atNanos()).isBetween(sentNanos, group.now());
        });
    }

    @Test
    void witnessNamesItsLastAnswerToAMemberThatTheRosterHasDropped() {
        assertThat(isConfirmed()).isTrue();

        group.give(1, new Input.RosterReceived(group.roster(1, 2, 1, 2, 3, 4)));

        assertThat(group.node(1).member.lastAnswers())
                .extracting(LastAnswer::member)
                .containsExactly(VirtualGroup.m(0));
    }

    @Test
    void witnessesWhosePodsEndCountAsAnswersUntilTheBurnAndNameNoLastOne() {
        assertThat(isConfirmed()).isTrue();
        IntStream.range(1, 5).forEach(witness -> group.give(witness, new Input.Leaving("done")));
        group.run(100);
        IntStream.range(2, 5).forEach(group::kill);
        assertThat(isConfirmed()).isTrue();

        burnAt(0);

        assertThat(isConfirmed()).isFalse();
        assertThat(group.node(1).member.lastAnswers()).isEmpty();
    }

    @Test
    void witnessesThatHaveFinishedMustStillAnswerAndNameTheirLastAnswer() {
        IntStream.range(1, 5).forEach(witness -> group.give(witness, new Input.ApplicationLeaving("done")));
        group.run(100);
        assertThat(isConfirmed()).isTrue();
        IntStream.range(2, 5).forEach(group::kill);
        assertThat(isConfirmed()).isFalse();

        burnAt(0);
        group.run(50);

        assertThat(group.node(1).member.lastAnswers()).hasSize(1);
        assertThat(group.node(1).member.tookPart(epoch)).contains(false);
        assertThat(group.node(0).member.tookPart(epoch)).contains(true);
    }
}
