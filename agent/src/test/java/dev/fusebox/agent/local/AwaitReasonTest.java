package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AwaitReasonTest {
    private static final MemberId SELF = new MemberId("m0");

    /** Returns a group in which only member 1 has joined. */
    private static GroupLookup group(FuseState fuse, int size) {
        List<MemberView> members = IntStream.range(0, size)
                .mapToObj(i -> new MemberView(
                        new RosterMember(new MemberId("m" + i), "pod-" + i, "tls:10.0.0." + i + ":7946", "n", "", 1),
                        i == 1 ? MemberState.HEALTHY : MemberState.FORMING,
                        Optional.empty(),
                        0,
                        0,
                        1,
                        false,
                        List.of()))
                .toList();
        return new GroupLookup.Found(new GroupView(new GroupEpoch("team/g", 4), 1, fuse, Optional.empty(), members));
    }

    @Test
    void formingGroupNamesThePeersThatHaveNotJoinedWithTheirAddresses() {
        assertThat(AwaitReason.of(group(FuseState.FORMING, 3), SELF, ""))
                .isEqualTo("it is Forming in epoch 4; these agents have not joined it: pod-2 at 10.0.0.2:7946");
        assertThat(AwaitReason.of(group(FuseState.FORMING, 9), SELF, "")).endsWith("10.0.0.5:7946 and 3 more");
    }

    @Test
    void burntGroupNamesTheLostOperatorThatWouldBeginTheNextEpoch() {
        assertThat(AwaitReason.of(group(FuseState.BURNT, 3), SELF, "why"))
                .isEqualTo("it is Burnt in epoch 4; the agent is not attached: why");
    }

    @Test
    void podWithoutAGroupIsToldToCheckTheSelectorOnlyIfItsAgentIsAttached() {
        GroupLookup none = GroupLookup.of("g", List.of());

        assertThat(AwaitReason.of(none, SELF, "")).contains("check that a FailureGroup selects it");
        assertThat(AwaitReason.of(none, SELF, "why")).isEqualTo("the agent is not attached: why");
    }
}
