package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.roster.MemberId;

/** Applies the effects of a fuse table to the model state, and checks the invariants of each effect. */
final class EffectExecutor {
    private final InternedValues interned;
    private final ModelStreams streams;

    EffectExecutor(InternedValues interned, ModelStreams streams) {
        this.interned = interned;
        this.streams = streams;
    }

    /** Applies one effect of member i. Returns the violated invariant, or an empty string. */
    String execute(GroupState w, int i, FuseEffect effect) {
        switch (effect) {
            case FuseEffect.Persist persist -> w.disk[i] = interned.number(persist.kept());
            case FuseEffect.NotifyIntact tell -> {
                return EpochBits.has(w.notified[i], tell.groupEpoch().epoch()) ? "says Intact after it was told" : "";
            }
            case FuseEffect.NotifyBurnt tell -> {
                return notifyBurnt(w, i, tell.groupEpoch().epoch());
            }
            case FuseEffect.ForwardBurn passOn -> {
                return passOn(w, i, passOn.groupEpoch().epoch());
            }
            case FuseEffect.Answer answer ->
                w.burns[i][number(answer.to())] |=
                        EpochBits.of(answer.groupEpoch().epoch());
            // Nothing to do: the recipients have not acknowledged the epoch, so a SHOW step to each is now enabled.
            case FuseEffect.AdvertiseToAll around -> {}
            case FuseEffect.Advertise show -> streams.send(w, i, number(show.to()), show.list());
            case FuseEffect.Retired retired -> w.forgetPeers(i);
            case FuseEffect.RosterApplied inForce -> w.late[i] = w.late[i] && !inForce.firstOfEpoch();
            case FuseEffect.NotifyAcknowledged tell -> {}
            case FuseEffect.PeerAcknowledged believed -> {}
            case FuseEffect.Refused refused -> {}
        }
        return "";
    }

    private String notifyBurnt(GroupState w, int i, long epoch) {
        boolean alreadyNotified = EpochBits.has(w.notified[i], epoch);
        w.notified[i] |= EpochBits.of(epoch);
        return alreadyNotified ? "told twice" : onDisk(w, i, epoch) ? "" : "told before the disk knew";
    }

    private String passOn(GroupState w, int i, long epoch) {
        for (int j = 0; j < w.members; j++) {
            w.burns[i][j] |= i == j ? 0 : EpochBits.of(epoch);
        }
        return onDisk(w, i, epoch) ? "" : "passed on before the disk knew";
    }

    private boolean onDisk(GroupState w, int i, long epoch) {
        return EpochBits.has(interned.burntOnDisk(w, i), epoch);
    }

    private static int number(MemberId member) {
        return member.toString().charAt(1) - '0';
    }
}
