package dev.fusebox.core.member;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Gives tests in subpackages access to a member's package-private state and effects. */
public final class MemberFixtures {
    private MemberFixtures() {}

    /** A member at its first start. */
    public static OwnState self(MemberId id) {
        return new OwnState(MemberAuthenticator.insecure(id), new Session(1, 1), 0, new Random(5));
    }

    /** Returns and removes the collected effects. */
    public static List<Effect> empty(EffectCollector box) {
        return box.drain();
    }

    /** Returns the published notices of this kind. */
    public static <N extends Notice> List<N> told(List<Effect> effects, Class<N> kind) {
        return effects.stream()
                .filter(Effect.Notify.class::isInstance)
                .map(effect -> ((Effect.Notify) effect).notice())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns the receivers of evidence, whether sent reliably or not. */
    public static List<MemberId> evidenceReceivers(List<Effect> effects) {
        List<MemberId> receivers = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
                boolean inside = send.message() instanceof Message.Reliable r && r.payload() instanceof Evidence;
                if (inside || send.message() instanceof Evidence) {
                    receivers.add(send.to());
                }
            }
        }
        return receivers;
    }
}
