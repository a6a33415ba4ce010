package dev.fusebox.agent.wire;

import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.OutageStance;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.Roll;
import dev.fusebox.proto.v1.WitnessAnswer;
import dev.fusebox.proto.v1.WitnessRequest;

/** Codec for the messages of the hard lease. */
public final class ContactCodec {
    public static final int MAX_LEASE_MILLISECONDS = 3_600_000;
    private static final int MIN_LEASE_MILLISECONDS = 30_000;

    private ContactCodec() {}

    /** Returns the roster's hard lease; 0 for none, and for a length that this release does not know. */
    public static int hardLeaseMilliseconds(dev.fusebox.proto.v1.Roster wire) {
        int length = wire.getHardLeaseMilliseconds();
        return length >= MIN_LEASE_MILLISECONDS && length <= MAX_LEASE_MILLISECONDS ? length : 0;
    }

    public static dev.fusebox.proto.v1.LastAnswer encode(LastAnswer last, long nowNanos) {
        return dev.fusebox.proto.v1.LastAnswer.newBuilder()
                .setMember(last.member().value())
                .setRequest(encode(last.request()))
                .setAgeMilliseconds(Math.clamp(Nanos.toMillis(nowNanos - last.atNanos()), 0, Integer.MAX_VALUE))
                .build();
    }

    static WitnessRequest encode(Message.WitnessRequest request) {
        return FieldsForLastRelease.witnessRequest()
                .setGroupEpoch(GroupCodec.encode(request.groupEpoch()))
                .setSentNanos(request.sentNanos())
                .setRevision(request.revision())
                .setWitnesses(request.witnesses())
                .setHeldMilliseconds(request.heldMilliseconds())
                .build();
    }

    static WitnessAnswer encode(Message.WitnessAnswer answer) {
        return WitnessAnswer.newBuilder()
                .setGroupEpoch(GroupCodec.encode(answer.groupEpoch()))
                .setSentNanos(answer.sentNanos())
                .build();
    }

    static Roll encode(Message.Roll roll) {
        Roll.Builder wire = Roll.newBuilder()
                .setGroupEpoch(GroupCodec.encode(roll.groupEpoch()))
                .setRevision(roll.revision())
                .setAnswer(roll.answer())
                .setSentNanos(roll.sentNanos());
        roll.entries()
                .forEach(entry -> wire.addEntriesBuilder()
                        .setStance(Roll.Stance.valueOf(entry.stance().name()))
                        .setAgeMilliseconds(entry.ageMilliseconds()));
        return wire.build();
    }

    static Message.Roll decode(Roll wire) {
        FieldValidator.count("members", wire.getEntriesCount(), Roster.MAX_MEMBERS);
        return new Message.Roll(
                GroupCodec.decode(wire.getGroupEpoch()),
                FieldValidator.positive("revision", wire.getRevision()),
                wire.getAnswer(),
                wire.getSentNanos(),
                wire.getEntriesList().stream().map(ContactCodec::decode).toList());
    }

    private static Message.Roll.Entry decode(Roll.Entry wire) {
        OutageStance stance = switch (wire.getStance()) {
            case WAITS, UNRECOGNIZED -> OutageStance.WAITS;
            case AGREES -> OutageStance.AGREES;
            case GONE -> OutageStance.GONE;
        };
        return new Message.Roll.Entry(
                stance, FieldValidator.inRange("age", wire.getAgeMilliseconds(), 0, Message.Roll.Entry.NEVER));
    }

    static Message.WitnessRequest decode(WitnessRequest wire) {
        return new Message.WitnessRequest(
                GroupCodec.decode(wire.getGroupEpoch()),
                wire.getSentNanos(),
                FieldValidator.positive("revision", wire.getRevision()),
                FieldValidator.inRange("witnesses", wire.getWitnesses(), 1, Roster.MAX_MEMBERS),
                FieldValidator.inRange("hard lease", wire.getHeldMilliseconds(), 0, MAX_LEASE_MILLISECONDS));
    }

    static Message.WitnessAnswer decode(WitnessAnswer wire) {
        return new Message.WitnessAnswer(GroupCodec.decode(wire.getGroupEpoch()), wire.getSentNanos());
    }
}
