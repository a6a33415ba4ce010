package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** In a group that pings, a reply has 100 ms. */
class PingFeedTest {
    private static final DetectionSettings PING = DetectionSettings.DEFAULTS.with(DetectorKind.PING, 100);

    private final LoneMember lone = LoneMember.formed(
            new Roster(LoneMember.EPOCH, 1, LoneMember.roster(3).members(), PING, Fate.NOTIFY, false),
            MemberAuthenticator.insecure(LoneMember.SELF));

    /** The nonce of the question that was just put to that peer. */
    private long asked(MemberId subject) {
        lone.log.clear();
        while (lone.sentTo(ProbeQuery.class, Set.of(subject)).isEmpty()) {
            lone.run(1);
        }
        return lone.sentTo(ProbeQuery.class, Set.of(subject)).getLast().nonce();
    }

    private boolean counts(MemberId from, long nonce) {
        long before = lone.counted(MetricCounter.DROPPED_STALE);
        lone.receive(from, new ProbeReply(nonce, 0, ProbeReplyProof.NONE));
        return lone.counted(MetricCounter.DROPPED_STALE) == before;
    }

    @Test
    void timelyPingReplyIsAcceptedOnceAndOnlyFromThePingedPeer() {
        long nonce = asked(peer(1));
        lone.run(90);
        assertThat(counts(peer(2), nonce)).isFalse();
        assertThat(counts(peer(1), nonce)).isTrue();
        assertThat(counts(peer(1), nonce)).isFalse();
    }

    @Test
    void pingReplyAfterTheTimeoutIsDroppedAsStale() {
        long nonce = asked(peer(1));
        lone.run(101);
        assertThat(counts(peer(1), nonce)).isFalse();
    }
}
