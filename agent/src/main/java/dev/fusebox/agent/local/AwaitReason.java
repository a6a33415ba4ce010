package dev.fusebox.agent.local;

import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.stream.Collectors;

/** Explains why a wait for an intact group has timed out, as far as this agent knows. Pure. */
final class AwaitReason {
    private static final int MAX_NAMES = 4;

    private AwaitReason() {}

    /**
     * Returns the reason on one line.
     *
     * @param whyDetached why the agent is not attached to the operator, or empty
     */
    static String of(GroupLookup lookup, MemberId self, String whyDetached) {
        String detached = "the agent is not attached: " + whyDetached;
        return switch (lookup) {
            case GroupLookup.Found found -> state(found.view(), self) + (whyDetached.isEmpty() ? "" : "; " + detached);
            case GroupLookup.Ambiguous several -> several.reason();
            // Without the operator, the agent cannot know whether a FailureGroup selects the pod.
            case GroupLookup.Unknown unknown ->
                whyDetached.isEmpty() || !unknown.known().isEmpty() ? unknown.reason() : detached;
        };
    }

    private static String state(GroupView view, MemberId self) {
        String state = "it is " + GroupJson.apiName(view.fuse()) + " in epoch "
                + view.groupEpoch().epoch();
        List<RosterMember> absent = view.members().stream()
                .filter(one -> one.state() == MemberState.FORMING || one.state() == MemberState.MISSING)
                .map(GroupView.MemberView::member)
                .filter(member -> !member.id().equals(self))
                .toList();
        if (view.fuse() != FuseState.FORMING || absent.isEmpty()) {
            return state;
        }
        return state + "; these agents have not joined it: "
                + absent.stream()
                        .limit(MAX_NAMES)
                        .map(member -> member.name() + " at " + PeerAddress.hostAndPort(member.address()))
                        .collect(Collectors.joining(", "))
                + (absent.size() > MAX_NAMES ? " and " + (absent.size() - MAX_NAMES) + " more" : "");
    }
}
