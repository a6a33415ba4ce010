package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 2 of a patient group of three ends, and the others read its end together with the next input. */
class MemberEndsTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);
    private static final DetectionSettings PATIENT = new DetectionSettings(
            DetectorKind.PHI_ACCRUAL,
            1_000,
            200,
            8_000,
            5,
            3,
            10_000,
            30,
            false,
            30_000,
            DetectionSettings.DEFAULTS.hang(),
            0);

    private final VirtualGroup group = new VirtualGroup(3, 3, 1);

    private Roster roster(int revision, int size, boolean burnOnLeave) {
        return new Roster(
                EPOCH,
                revision,
                group.roster(1, revision, VirtualGroup.upTo(size)).members(),
                PATIENT,
                Fate.NOTIFY,
                burnOnLeave);
    }

    private void readTogether(List<Integer> readers, int stallMillis, Input... inputs) {
        for (int reader : readers) {
            group.pause(reader);
            Stream.of(inputs).forEach(input -> group.give(reader, input));
        }
        group.run(stallMillis);
        readers.forEach(group::resume);
        group.run(2_000);
    }

    private void expectBurns(int count) {
        assertThat(List.of(group.burns(0).size(), group.burns(1).size())).containsOnly(count);
    }

    @ParameterizedTest
    @CsvSource({
        "POD_GONE, false, 0, 1",
        "NODE_GONE, false, 0, 1",
        "POD_FAILED, false, 0, 1",
        "POD_FAILED, false, 1500, 1",
        "POD_DEPARTED, false, 1500, 1",
        "POD_LEFT, true, 0, 1",
        "POD_LEFT, true, 1500, 1",
        "POD_LEFT, false, 0, 0",
        "POD_LEFT, false, 9000, 0"
    })
    void endIsJudgedBeforeTheRosterThatDropsTheMember(Fact fact, boolean burnOnLeave, int stallMillis, int burns) {
        group.formed(roster(1, 3, burnOnLeave));

        readTogether(
                List.of(0, 1),
                stallMillis,
                new Input.FactReported(EPOCH, m(2), fact, ""),
                new Input.RosterReceived(roster(2, 2, burnOnLeave)));

        expectBurns(burns);
    }

    @Test
    void crashBurnsAlthoughTheNextLifeBeginsDuringTheSameStall() {
        group.formed(roster(1, 3, false));

        readTogether(List.of(2), 1_500, new Input.ApplicationEnded(), new Input.ApplicationHealthy());

        expectBurns(1);
    }

    @ParameterizedTest
    @CsvSource({"2500, false, 0", "3500, false, 1", "0, true, 1"})
    void memberThatARosterDropsWithoutAReasonBurnsIfItWasSilentOrIsNeeded(int silentMillis, boolean needed, int burns) {
        group.formed(roster(1, 3, false));
        group.pause(2);
        group.run(silentMillis);

        readTogether(List.of(0, 1), 0, new Input.RosterReceived(roster(2, 2, false), needed));

        expectBurns(burns);
    }

    @Test
    void departureOfAMemberThatHasFinishedBurnsNothing() {
        group.formed(roster(1, 3, false));
        readTogether(List.of(2), 0, new Input.ApplicationLeaving("done"), new Input.Leaving("the pod terminates"));

        readTogether(List.of(0, 1), 0, new Input.FactReported(EPOCH, m(2), Fact.POD_DEPARTED, ""));

        expectBurns(0);
    }

    /** A supervisor's lease is renewed between an input and the next look at the deadlines. */
    @ParameterizedTest
    @CsvSource({"false, LEFT", "true, FORMING"})
    void lastMemberHasNoSilenceWhenARosterListsOneThatHasLeftAsNew(boolean leftForGood, GroupView.MemberState state) {
        group.formed(roster(1, 3, false));
        readTogether(List.of(1, 2), 0, leftForGood ? new Input.Leaving("") : new Input.ApplicationLeaving("done"));
        group.run(60_000);
        List<RosterMember> members = roster(2, 3, false).members().stream()
                .map(one -> new RosterMember(
                        one.id(),
                        one.name(),
                        one.address(),
                        one.node(),
                        one.zone(),
                        one.id().equals(m(2)) ? 2 : 1))
                .toList();
        Member last = group.node(0).member;

        last.receive(new Input.RosterReceived(new Roster(EPOCH, 2, members, PATIENT, Fate.NOTIFY, false)), group.now());

        assertThat(last.epochs(group.now()).getFirst().silenceNanos()).isZero();
        assertThat(last.views(group.now()).getFirst().members().get(2).state()).isEqualTo(state);
    }
}
