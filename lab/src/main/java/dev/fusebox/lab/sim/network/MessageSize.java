package dev.fusebox.lab.sim.network;

import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.List;

/**
 * Estimates the size of a message on a stream: its protobuf encoding according to {@code proto/}, 5 bytes for gRPC and
 * 9 for the HTTP/2 frame. Excludes TLS, TCP and IP, which depend on how messages share segments. Ids are counted as pod
 * UIDs of 36 characters, although simulated names have 2 to 4. A proof is counted as a certificate and a signature.
 */
public final class MessageSize {
    private static final int FRAMING = 5 + 9;
    private static final int ID = 2 + 36;
    /** A typical report: an id and eight small numbers. */
    private static final int ACTIVITY = ID + 24;

    private static final int ROLL_ENTRY = 5;
    private static final int PROOF = 3 + 557;
    private static final int FIXED64 = 1 + 8;
    private static final int GROUP_EPOCH_NUMBER = 2;

    private MessageSize() {}

    /** Returns the size in bytes. */
    public static int of(Message message) {
        int body = switch (message) {
            case Message.Hello hello ->
                2 + 2 * ID + 2 + varint(hello.session().counter()) + FIXED64 + varint(hello.incarnation()) + FIXED64;
            case Message.Heartbeat beat ->
                varint(beat.sequence())
                        + varint(beat.incarnation())
                        + (beat.localHealth() == 0 ? 0 : 2)
                        + (beat.applicationFailed() ? 2 : 0)
                        + FIXED64;
            case Message.EpochList list -> epochs(list);
            case Evidence evidence -> evidence(evidence);
            case Message.Reliable reliable ->
                varint(reliable.sequence()) + varint(reliable.floor()) + nested(payload(reliable.payload()));
            case Message.Ack ack -> varint(ack.sequence());
            case Message.ProbeQuery query ->
                2 * ID
                        + FIXED64
                        + epochs(query.epochs())
                        + (query.suspectedIncarnation().isPresent() ? 2 : 0);
            case Message.ProbeReply reply -> reply(reply);
            case Message.HelpRequest request ->
                groupEpoch(request.groupEpoch())
                        + ID
                        + FIXED64
                        + varint(request.roundMilliseconds())
                        + (request.suspectedIncarnation().isPresent() ? 2 : 0);
            case Message.HelpResult result ->
                FIXED64 + ID + 2 + result.reply().map(r -> nested(reply(r))).orElse(0);
            case Message.WitnessRequest request ->
                groupEpoch(request.groupEpoch())
                        + FIXED64
                        + varint(request.revision())
                        + varint(request.witnesses())
                        + varint(request.heldMilliseconds());
            case Message.WitnessAnswer answer -> groupEpoch(answer.groupEpoch()) + FIXED64;
            case Message.Roll roll ->
                groupEpoch(roll.groupEpoch())
                        + FIXED64
                        + ROLL_ENTRY * roll.entries().size();
            case Message.PathBeat beat ->
                groupEpoch(beat.groupEpoch()) + ID * beat.heartbeat().path().size();
            case Message.ProgressStatus status ->
                nested(groupEpoch(status.groupEpoch()))
                        + ID
                        + varint(status.sequence())
                        + status.progress()
                                .hang()
                                .map(hang -> ID * hang.members().size() + text(hang.because()))
                                .orElse(0);
            case Message.ActivityReports reports ->
                groupEpoch(reports.groupEpoch())
                        + reports.reports().stream()
                                .mapToInt(report -> ACTIVITY
                                        * (1 + report.ranks().processes().size()))
                                .sum();
            case Message.Gossip gossip -> groupEpoch(gossip.groupEpoch()) + table(gossip.table());
        };
        return FRAMING + nested(body);
    }

    private static int table(GossipTable table) {
        int size = 0;
        for (GossipTable.Entry entry : table.entries()) {
            size += nested(ID + varint(entry.session()) + varint(entry.counter()));
        }
        return size;
    }

    private static int epochs(Message.EpochList list) {
        int size = (list.reply() ? 2 : 0)
                + (list.validating() ? 2 : 0)
                + (list.nonce() == 0 ? 0 : FIXED64)
                + varint(list.sequence());
        for (AdvertisedEpoch entry : list.entries()) {
            size += nested(groupEpoch(entry.groupEpoch())
                    + varint(entry.revision())
                    + (entry.kept() ? 2 : 0)
                    + (entry.acknowledged().isEmpty()
                            ? 0
                            : 2 + 8 * entry.acknowledged().size()));
        }
        return size;
    }

    private static int evidence(Evidence evidence) {
        int statement = switch (evidence.statement()) {
            case Evidence.Vote vote -> 2 + varint(vote.levelMilli()) + FIXED64;
            case Evidence.Vouch vouch -> ID;
            case Evidence.LossVote vote -> 2;
            case Evidence.Withdrawal withdrawal -> 0;
            case Evidence.LossWithdrawal withdrawal -> 0;
        };
        return groupEpoch(evidence.groupEpoch())
                + 2 * ID
                + varint(evidence.sequence())
                + varint(evidence.incarnation())
                + nested(statement)
                + (evidence.flooded() ? 2 : 0);
    }

    private static int payload(Message.Payload payload) {
        return switch (payload) {
            case Message.Burn burn -> groupEpoch(burn.groupEpoch()) + nested(cause(burn.cause()));
            case Message.Return back -> epochs(back.epochs());
            case Message.LeaveTable table -> nested(leaveTable(table));
            case Message.Leave leave -> text(leave.reason()) + epochs(leave.epochs());
            case Evidence evidence -> evidence(evidence);
        };
    }

    /** Counts a hash of eight bytes and a count of one byte for each entry. */
    private static int leaveTable(Message.LeaveTable table) {
        int entries = table.entries().size();
        return groupEpoch(table.groupEpoch()) + nested(Long.BYTES * entries) + nested(entries);
    }

    private static int epochs(List<GroupEpoch> epochs) {
        int size = 0;
        for (GroupEpoch epoch : epochs) {
            size += groupEpoch(epoch);
        }
        return size;
    }

    private static int cause(BurnCause cause) {
        return 2 + 2 + ID * (cause.subjects().size() + 1) + text(cause.detail()) + (cause.uncorroborated() ? 2 : 0);
    }

    private static int reply(Message.ProbeReply reply) {
        return FIXED64
                + varint(reply.incarnation())
                + epochs(reply.burnt())
                + (reply.proof().equals(ProbeReplyProof.NONE) ? 0 : PROOF);
    }

    /** Returns the size including tag and length. */
    private static int groupEpoch(GroupEpoch groupEpoch) {
        return 2 + text(groupEpoch.group()) + GROUP_EPOCH_NUMBER;
    }

    private static int text(String text) {
        return text.isEmpty() ? 0 : nested(text.length());
    }

    /** Returns the size of a nested message, including tag and length. */
    private static int nested(int size) {
        return 1 + lengthOfVarint(size) + size;
    }

    /** Returns the size of a number with its tag. A value of 0 is not encoded. */
    private static int varint(long value) {
        return value == 0 ? 0 : 1 + lengthOfVarint(value);
    }

    private static int lengthOfVarint(long value) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + 6) / 7);
    }
}
