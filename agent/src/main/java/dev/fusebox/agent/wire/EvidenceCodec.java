package dev.fusebox.agent.wire;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Evidence.Acknowledgement;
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
                wire.setVote(dev.fusebox.proto.v1.Vote.newBuilder()
                        .setWeight(vote.weight())
                        .setLevelMilli(vote.levelMilli())
                        .setNonce(vote.nonce()));
            case Vouch vouch ->
                // Agents of the first release require the asker, the nonce and the incarnation.
                wire.setVouch(dev.fusebox.proto.v1.Vouch.newBuilder()
                        .setAsker(evidence.observer().value())
                        .setNonce(1)
                        .setIncarnation(evidence.incarnation()));
            case Withdrawal withdrawal -> wire.setWithdrawal(dev.fusebox.proto.v1.Withdrawal.getDefaultInstance());
            case LossVote lost ->
                wire.setLossVote(dev.fusebox.proto.v1.LossVote.newBuilder().setWeight(lost.weight()));
            case LossWithdrawal withdrawal ->
                wire.setLossWithdrawal(dev.fusebox.proto.v1.Withdrawal.getDefaultInstance());
            case Acknowledgement acknowledgement ->
                wire.setAcknowledgement(
                        dev.fusebox.proto.v1.Acknowledgement.newBuilder().setRevision(acknowledgement.revision()));
        }
        return wire.build();
    }

    static Evidence decode(dev.fusebox.proto.v1.Evidence wire) {
        Statement statement =
                switch (wire.getStatementCase()) {
                    case VOTE -> vote(wire.getVote());
                    case VOUCH -> vouch(wire);
                    case WITHDRAWAL -> new Withdrawal();
                    case LOSS_VOTE ->
                        new LossVote(FieldValidator.inRange(
                                "weight", wire.getLossVote().getWeight(), 0, 1));
                    case LOSS_WITHDRAWAL -> new LossWithdrawal();
                    case ACKNOWLEDGEMENT ->
                        new Acknowledgement(FieldValidator.counter(
                                "revision", wire.getAcknowledgement().getRevision()));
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

    /**
     * Decodes a vouch. Agents of the first release also relay the vouches of others; unless flooded, such a vouch
     * counts as a withdrawal of the sender's own statement.
     */
    private static Statement vouch(dev.fusebox.proto.v1.Evidence wire) {
        boolean own = wire.getVouch().getAsker().equals(wire.getObserver());
        return own || wire.getFlooded() ? new Vouch() : new Withdrawal();
    }

    private static Vote vote(dev.fusebox.proto.v1.Vote wire) {
        return new Vote(
                FieldValidator.inRange("weight", wire.getWeight(), 0, 1),
                FieldValidator.inRange("level", wire.getLevelMilli(), 0, MAX_LEVEL_MILLI),
                wire.getNonce());
    }
}
