package dev.fusebox.lab.sim.network;

import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.RandomStream;

/** Hashes the content of a message for the run's hash. Depends only on values, so it is the same in every JVM. */
public final class MessageHash {
    private MessageHash() {}

    /** Returns a 64-bit hash of the message. */
    public static long of(Message message) {
        return switch (message) {
            case Message.Hello hello -> hello.session().random() ^ hello.incarnation();
            case Message.Heartbeat beat -> beat.sequence() ^ (beat.incarnation() << 32) ^ beat.epochsDigest();
            case Message.EpochList list -> {
                long hash = list.sequence() ^ list.nonce() ^ (list.reply() ? 2 : 0) ^ (list.validating() ? 4 : 0);
                for (AdvertisedEpoch entry : list.entries()) {
                    hash = RandomStream.mix(hash ^ entry.groupEpoch().epoch()) + entry.revision();
                }
                yield hash;
            }
            case Evidence evidence -> evidence(evidence);
            case Message.Reliable reliable ->
                RandomStream.mix(reliable.sequence())
                        ^ reliable.floor()
                        ^ switch (reliable.payload()) {
                            case Message.Burn burn -> burn.groupEpoch().epoch() ^ cause(burn.cause());
                            case Message.Return back -> back.epochs().size();
                            case Message.LeaveTable table -> table.entries().size();
                            case Message.Leave leave -> text(leave.reason());
                            case Evidence evidence -> evidence(evidence);
                        };
            case Message.Ack ack -> ack.sequence();
            case Message.ProbeQuery query -> query.nonce();
            case Message.ProbeReply reply -> reply.nonce() ^ (reply.incarnation() << 32);
            case Message.HelpRequest request ->
                request.nonce() ^ text(request.subject().value());
            case Message.HelpResult result -> result.nonce() ^ result.outcome().ordinal();
            case Message.PathBeat beat -> {
                long hash = beat.groupEpoch().epoch();
                for (var member : beat.heartbeat().path()) {
                    hash = RandomStream.mix(hash ^ text(member.value()));
                }
                yield hash;
            }
            case Message.ProgressStatus status -> status.sequence();
            case Message.WitnessRequest request -> request.sentNanos();
            case Message.WitnessAnswer answer -> answer.sentNanos();
            case Message.Roll roll -> roll.sentNanos();
            case Message.ActivityReports reports -> reports.reports().size();
            case Message.Gossip gossip -> {
                long hash = gossip.groupEpoch().epoch();
                for (GossipTable.Entry entry : gossip.table().entries()) {
                    hash = RandomStream.mix(hash ^ text(entry.member().value()) ^ (entry.session() << 32))
                            + entry.counter();
                }
                yield hash;
            }
        };
    }

    /** Returns a 64-bit hash of the cause. */
    public static long cause(BurnCause cause) {
        long hash = cause.kind().ordinal()
                + 31L * cause.verdict().map(Enum::ordinal).orElse(-1);
        for (var subject : cause.subjects()) {
            hash = RandomStream.mix(hash ^ text(subject.value()));
        }
        return hash ^ text(cause.origin().value());
    }

    private static long evidence(Evidence evidence) {
        long statement = switch (evidence.statement()) {
            case Evidence.Vote vote -> vote.nonce();
            case Evidence.Vouch vouch -> 1L << 40;
            case Evidence.Withdrawal withdrawal -> 2L << 40;
            case Evidence.LossVote vote -> 3L << 40;
            case Evidence.LossWithdrawal withdrawal -> 4L << 40;
        };
        long who = text(evidence.observer().value()) ^ (text(evidence.subject().value()) << 20);
        return RandomStream.mix(who ^ evidence.sequence()) ^ evidence.incarnation() ^ statement;
    }

    /** Uses {@link String#hashCode}, which is specified and therefore the same in every JVM. */
    private static long text(String text) {
        return text.hashCode();
    }
}
