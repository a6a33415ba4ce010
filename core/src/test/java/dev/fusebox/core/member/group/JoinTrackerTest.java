package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.EPOCH;
import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MemberFixtures;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Member 0 of three waits for the others; the grace period is 30 s. */
class JoinTrackerTest {
    private final FuseTable fuseTable = new FuseTable(SELF);
    private final EffectCollector out = new EffectCollector();
    private final List<String> advertised = new ArrayList<>();
    private final MembershipView members;
    private final JoinTracker call;
    private long now;

    JoinTrackerTest() {
        fuseTable.rosterReceived(GroupFixture.roster(1, 3), 0);
        members = new MembershipView(SELF, fuseTable.fuse(EPOCH).orElseThrow(), 0);
        call = new JoinTracker(members, out, new Listener(), 0);
    }

    private final class Listener implements GroupCallbacks {
        @Override
        public void carryOut(List<FuseEffect> effects, long nowNanos) {
            throw new AssertionError("a roll call burns nothing");
        }

        @Override
        public void advertise(MemberId to, boolean reply, long nonce, long nowNanos) {
            advertised.add(Nanos.toMillis(nowNanos) + (reply ? " ask " : " tell ") + to);
        }
    }

    private void until(long milliseconds) {
        EarliestDeadline next = new EarliestDeadline();
        call.advance(now, next);
        while (next.nanos() <= Nanos.ofMillis(milliseconds)) {
            now = next.nanos();
            next = new EarliestDeadline();
            call.advance(now, next);
        }
        now = Nanos.ofMillis(milliseconds);
    }

    private List<Notice.MemberMissing> missing() {
        return MemberFixtures.told(MemberFixtures.empty(out), Notice.MemberMissing.class);
    }

    @Test
    void memberThatHasNotAcknowledgedTheRosterIsAskedTwiceASecondThenLessOften() {
        members.acknowledge(m(1), 1);
        until(1_000);
        assertThat(advertised).containsExactly("0 ask m2", "500 ask m2", "1000 ask m2");
        until(10_000);
        advertised.clear();
        until(21_000);
        assertThat(advertised).containsExactly("15000 ask m2", "20000 ask m2");
        members.acknowledge(m(2), 1);
        advertised.clear();
        until(60_000);
        assertThat(advertised).isEmpty();
    }

    @Test
    void newRosterRevisionIsAdvertisedToPeersImmediately() {
        members.acknowledge(m(1), 1);
        members.acknowledge(m(2), 1);
        until(60_000);
        fuseTable.rosterReceived(GroupFixture.roster(2, 3), now);
        members.revised(now);
        call.revised(now);
        until(60_001);
        assertThat(advertised).containsExactly("60000 ask m1", "60000 ask m2");
    }

    /** It may wait for a node: that is no failure. */
    @Test
    void memberThatDoesNotJoinWithinTheStartupGraceIsReportedMissingOnce() {
        members.acknowledge(m(1), 1);
        until(29_999);
        assertThat(missing()).isEmpty();
        until(30_000);
        assertThat(missing()).containsExactly(new Notice.MemberMissing(EPOCH, m(2)));
        until(600_000);
        assertThat(missing()).isEmpty();
    }

    @Test
    void joinsInQuickSuccessionAreAnnouncedToEachNeighbourInOneMessage() {
        members.acknowledge(m(1), 1);
        members.acknowledge(m(2), 1);
        call.onJoin(now);
        until(50);
        call.onJoin(now);
        until(1_000);
        assertThat(advertised).containsExactly("100 tell m1", "100 tell m2");
    }
}
