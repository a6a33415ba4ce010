package dev.fusebox.lab.sim.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Fault;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotifiedAfterSuspensionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Session SESSION = new Session(1, 1);
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);
    private static final Notice BURNT =
            new Notice.FuseBurnt(EPOCH, BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), new MemberId("m0"), ""), 0);
    private static final Fault SUSPEND =
            new Fault(0, "suspend", SECOND, 10 * SECOND, new Fault.Suspend(List.of(1), false));

    private static NotifiedAfterSuspension backAfterABurn(Fault... faults) {
        NotifiedAfterSuspension invariant = new NotifiedAfterSuspension(List.of(faults));
        invariant.onNotice(0, 1, SESSION, new Notice.FuseIntact(EPOCH, 1));
        invariant.onNotice(2 * SECOND, 0, SESSION, BURNT);
        invariant.faultEnded(10 * SECOND, SUSPEND);
        return invariant;
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void suspensionInvariantRequiresTheBurnNoticeWithinTwoSecondsOfResuming(long lateNanos, int violations) {
        NotifiedAfterSuspension invariant = backAfterABurn(SUSPEND);
        invariant.onNotice(12 * SECOND + lateNanos, 1, SESSION, BURNT);
        invariant.onEnd(60 * SECOND);

        assertThat(invariant.violations()).hasSize(violations);
    }

    @ParameterizedTest
    @CsvSource({"5, 10, 1", "5, 11, 0", "11, 20, 0", "12, 20, 1"})
    void suspensionInvariantExcusesAMissingNoticeOnlyForAFaultRightAfterResuming(
            long from, long until, int violations) {
        NotifiedAfterSuspension invariant = backAfterABurn(
                SUSPEND, new Fault(1, "pause", from * SECOND, until * SECOND, new Fault.Pause(List.of(0))));
        invariant.onEnd(60 * SECOND);

        assertThat(invariant.violations()).hasSize(violations);
    }
}
