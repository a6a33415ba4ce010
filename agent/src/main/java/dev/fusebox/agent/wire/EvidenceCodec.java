package dev.fusebox.agent.wire;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Evidence.LossVote;
import dev.fusebox.core.message.Evidence.LossWithdrawal;
import dev.fusebox.core.message.Evidence.Statement;
import dev.fusebox.core.message.Evidence.Vote;
import dev.fusebox.core.message.Evidence.Vouch;
import dev.fusebox.core.message.Evidence.Withdrawal;

/** Codec for observers' evidence. Decoding throws {@link IllegalArgumentException} on anything out of range. */
public final class EvidenceCodec {
    /** Maximum suspicion level, in thousandths. */
    static final int MAX_LEVEL_MILLI = 300_000;

    private EvidenceCodec() {}

    public static dev.fusebox.proto.v1.Evidence encode(Evidence evidence) {
        dev.fusebox.proto.v1.Evidence.Builder wire = dev.fusebox.proto.v1.Evidence.newBuilder()
                .setGroupEpoch(GroupCodec.encode(evidence.groupEpoch()))
                .setObserver(evidence.observer().value())
                .setSubject(evidence.subject().value())
                .setSequence(evidence.sequence())
                .setIncarnation(evidence.incarnation())
                .setFlooded(evidence.flooded());
        switch (evidence.statement()) {
            case Vote vote ->
                wire.setVote(FieldsForLastRelease.vote()
                        .setLevelMilli(vote.levelMilli())
                        .setNonce(vote.nonce()));
            case Vouch vouch -> wire.setVouch(FieldsForLastRelease.vouch(evidence.observer()));
            case Withdrawal withdrawal -> wire.setWithdrawal(dev.fusebox.proto.v1.Withdrawal.getDefaultInstance());
            case LossVote lost -> wire.setLossVote(FieldsForLastRelease.lossVote());
            case LossWithdrawal withdrawal ->
                wire.setLossWithdrawal(dev.fusebox.proto.v1.Withdrawal.getDefaultInstance());
        }
        return wire.build();
    }

    static Evidence decode(dev.fusebox.proto.v1.Evidence wire) {
        Statement statement = switch (wire.getStatementCase()) {
            case VOTE -> vote(wire.getVote());
            case VOUCH -> new Vouch();
            case WITHDRAWAL -> new Withdrawal();
            case LOSS_VOTE -> new LossVote();
            case LOSS_WITHDRAWAL -> new LossWithdrawal();
            case STATEMENT_NOT_SET -> throw FieldValidator.unknown("statement");
        };
        return new Evidence(
                GroupCodec.decode(wire.getGroupEpoch()),
                FieldValidator.member(wire.getObserver()),
                FieldValidator.member(wire.getSubject()),
                FieldValidator.counter("sequence", wire.getSequence()),
                FieldValidator.counter("incarnation", wire.getIncarnation()),
                statement,
                wire.getFlooded());
    }

    private static Vote vote(dev.fusebox.proto.v1.Vote wire) {
        return new Vote(FieldValidator.inRange("level", wire.getLevelMilli(), 0, MAX_LEVEL_MILLI), wire.getNonce());
    }
}
