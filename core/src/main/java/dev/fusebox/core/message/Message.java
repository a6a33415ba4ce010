package dev.fusebox.core.message;

import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.detect.PathHeartbeat;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A message between members; see {@code proto/fusebox/v1/peer.proto} for each message's meaning on the wire. */
public sealed interface Message
        permits Evidence,
                Message.Hello,
                Message.Heartbeat,
                Message.EpochList,
                Message.Reliable,
                Message.Ack,
                Message.ProbeQuery,
                Message.ProbeReply,
                Message.HelpRequest,
                Message.HelpResult,
                Message.PathBeat,
                Message.Gossip,
                Message.WitnessRequest,
                Message.WitnessAnswer,
                Message.Roll,
                Message.ProgressStatus,
                Message.ActivityReports {

    /**
     * The first message on each stream. Identifies the sender and its session.
     *
     * @param link id of the sender's reliable link to the receiver. It changes within a session if the sender drops the
     *     receiver as a peer and adds it again
     */
    record Hello(int protocolVersion, MemberId member, MemberId addressee, Session session, long incarnation, long link)
            implements Message {}

    /**
     * Proof of life.
     *
     * @param sequence per session and receiver, from 1
     * @param epochsDigest hash over the epochs that the sender advertises to the receiver
     */
    record Heartbeat(long sequence, long incarnation, int localHealth, boolean applicationFailed, long epochsDigest)
            implements Message {}

    /**
     * The epochs that the sender has acknowledged, shares with the receiver, and that are not burnt.
     *
     * @param reply whether the receiver must answer with its own list
     * @param validating the sender is revalidating after a stall or restart, so this list alone confirms nothing
     * @param nonce chosen by the requester and echoed in the answer; 0 outside revalidation
     * @param sequence rises with each list of the sender's session; older lists are ignored
     */
    record EpochList(List<AdvertisedEpoch> entries, boolean reply, boolean validating, long nonce, long sequence)
            implements Message {
        /** Maximum number of entries; more epochs than any two members share. */
        public static final int MAX_ENTRIES = FuseTable.MAX_ADVERTISED;

        public EpochList {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A message that must arrive; see {@link dev.fusebox.core.link.ReliableLink}.
     *
     * @param floor the lowest sequence that the sender still wants acknowledged; lower ones are acknowledged or
     *     obsolete
     */
    record Reliable(long sequence, long floor, Payload payload) implements Message {}

    /** Everything up to and including this sequence was processed. */
    record Ack(long sequence) implements Message {}

    /** The content of a reliable message. */
    sealed interface Payload permits Burn, Leave, Return, LeaveTable, Evidence {}

    /** The fuse of this epoch is burnt. */
    record Burn(GroupEpoch groupEpoch, BurnCause cause) implements Payload {}

    /**
     * The sender exits as planned.
     *
     * @param epochs the epochs that the sender leaves; later epochs are not affected
     * @param staysWitness whether only the application has finished, so that the agent still answers as a witness
     */
    record Leave(List<GroupEpoch> epochs, String reason, boolean staysWitness) implements Payload {
        public Leave {
            epochs = List.copyOf(epochs);
        }

        /** Creates a final leave. */
        public Leave(List<GroupEpoch> epochs, String reason) {
            this(epochs, reason, false);
        }
    }

    /** The sender ends its leave, and takes part in these epochs again. */
    record Return(List<GroupEpoch> epochs) implements Payload {
        public Return {
            epochs = List.copyOf(epochs);
        }
    }

    /**
     * All leaves and returns of one epoch that the sender knows of. Only for groups that are no full mesh.
     *
     * @param entries one for each member that has ever left the epoch
     */
    record LeaveTable(GroupEpoch groupEpoch, List<Entry> entries) implements Payload {
        /** The highest count. It is even, so that a member can refute any leave that is stated about it. */
        public static final int MAX_COUNT = 1 << 30;

        public LeaveTable {
            entries = List.copyOf(entries);
        }

        /**
         * One member's leaves and returns.
         *
         * @param memberHash the stable hash of the member's id; the ids of 1000 members would not fit into a frame
         * @param count how often the member left or returned, from 1; odd while it has left
         */
        public record Entry(long memberHash, int count) {}
    }

    /**
     * Asks the subject to show that it is alive.
     *
     * @param suspectedIncarnation the incarnation that is suspected, if any
     * @param epochs the epochs that the asker shares with the subject and has not burnt
     */
    record ProbeQuery(
            MemberId asker, MemberId subject, long nonce, OptionalLong suspectedIncarnation, List<GroupEpoch> epochs)
            implements Message {
        public ProbeQuery {
            epochs = List.copyOf(epochs);
        }

        /** Creates a query that names no epoch. */
        public ProbeQuery(MemberId asker, MemberId subject, long nonce, OptionalLong suspectedIncarnation) {
            this(asker, subject, nonce, suspectedIncarnation, List.of());
        }
    }

    /**
     * The subject's answer to a probe.
     *
     * @param proof lets the requester verify a reply forwarded by a helper
     * @param burnt those epochs of the query that are over for the subject
     */
    record ProbeReply(long nonce, long incarnation, ProbeReplyProof proof, List<GroupEpoch> burnt) implements Message {
        public ProbeReply {
            burnt = List.copyOf(burnt);
        }

        /** Creates a reply that names no epoch. */
        public ProbeReply(long nonce, long incarnation, ProbeReplyProof proof) {
            this(nonce, incarnation, proof, List.of());
        }

        /** Returns a copy with that proof. */
        public ProbeReply withProof(ProbeReplyProof newProof) {
            return new ProbeReply(nonce, incarnation, newProof, burnt);
        }
    }

    /**
     * Asks a helper for an indirect probe.
     *
     * @param roundMilliseconds the time left in the requester's round; the helper gives up after 80 % of it
     */
    record HelpRequest(
            GroupEpoch groupEpoch,
            MemberId subject,
            long nonce,
            long roundMilliseconds,
            OptionalLong suspectedIncarnation)
            implements Message {}

    /** The result of an indirect probe. */
    record HelpResult(long nonce, MemberId subject, Outcome outcome, Optional<ProbeReply> reply) implements Message {
        /** How an indirect probe ended. */
        public enum Outcome {
            ANSWERED,
            REFUSED,
            CANNOT_TELL
        }
    }

    /**
     * Asks a witness to confirm a contact.
     *
     * @param sentNanos the sender's monotonic time
     * @param revision that of the sender's roster, which determines its witnesses
     * @param heldMilliseconds the hard lease that the sender's commands hold; 0 if one of them holds none
     */
    record WitnessRequest(GroupEpoch groupEpoch, long sentNanos, long revision, int witnesses, int heldMilliseconds)
            implements Message {}

    /** Confirms the request that was sent at that time. */
    record WitnessAnswer(GroupEpoch groupEpoch, long sentNanos) implements Message {}

    /**
     * What the sender knows of all members while no operator has heard of their epoch's end.
     *
     * @param answer false for a question, which the receiver answers
     * @param sentNanos the monotonic time at which the question was sent
     * @param entries by the members' numbers in that revision
     */
    record Roll(GroupEpoch groupEpoch, long revision, boolean answer, long sentNanos, List<Entry> entries)
            implements Message {
        public Roll {
            entries = List.copyOf(entries);
        }

        /** A member's stance, and how long ago it had told no operator. */
        public record Entry(OutageStance stance, int ageMilliseconds) {
            public static final int NEVER = Integer.MAX_VALUE;
        }
    }

    /** A heartbeat that carries its path, for the HeartbeatPath detector. */
    record PathBeat(GroupEpoch groupEpoch, PathHeartbeat heartbeat) implements Message {}

    /** The counters of members, for the GossipCounter detector. */
    record Gossip(GroupEpoch groupEpoch, GossipTable table) implements Message {}

    /**
     * The coordinator's finding about the application's progress.
     *
     * @param sequence rises with each status of this coordinator
     * @param lastRecord the latest pause that set a record
     * @param sideGroups the process groups whose movement is no progress
     */
    record ProgressStatus(
            GroupEpoch groupEpoch,
            MemberId coordinator,
            long sequence,
            Progress progress,
            PauseHistory.Pause lastRecord,
            List<String> sideGroups)
            implements Message {}

    /** Reports on their way to the coordinator. */
    record ActivityReports(GroupEpoch groupEpoch, List<Activity> reports) implements Message {
        /** Fits into a frame. */
        public static final int MAX_REPORTS = 128;

        public ActivityReports {
            reports = List.copyOf(reports);
        }

        /** Spreads reports over messages that fit into a frame. Each process counts as a further report. */
        public static List<ActivityReports> split(GroupEpoch groupEpoch, List<Activity> reports) {
            List<ActivityReports> messages = new ArrayList<>();
            int end = 0;
            while (end < reports.size()) {
                int first = end;
                int room = MAX_REPORTS;
                do {
                    room -= 1 + reports.get(end++).ranks().processes().size();
                } while (end < reports.size()
                        && reports.get(end).ranks().processes().size() < room);
                messages.add(new ActivityReports(groupEpoch, reports.subList(first, end)));
            }
            return messages;
        }
    }
}
