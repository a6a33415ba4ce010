package dev.fusebox.agent.wire;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.List;
import java.util.Optional;

/** Names, epochs and causes. Decoding throws {@link IllegalArgumentException} on anything out of range. */
public final class GroupCodec {
    private GroupCodec() {}

    public static dev.fusebox.proto.v1.GroupEpoch encode(GroupEpoch groupEpoch) {
        return dev.fusebox.proto.v1.GroupEpoch.newBuilder()
                .setGroup(groupEpoch.group())
                .setEpoch(groupEpoch.epoch())
                .build();
    }

    public static GroupEpoch decode(dev.fusebox.proto.v1.GroupEpoch wire) {
        return new GroupEpoch(
                FieldValidator.id("group", wire.getGroup()), FieldValidator.positive("epoch", wire.getEpoch()));
    }

    public static dev.fusebox.proto.v1.Session encode(Session session) {
        return dev.fusebox.proto.v1.Session.newBuilder()
                .setCounter(session.counter())
                .setRandom(session.random())
                .build();
    }

    public static Session decode(dev.fusebox.proto.v1.Session wire) {
        return new Session(FieldValidator.positive("session counter", wire.getCounter()), wire.getRandom());
    }

    public static dev.fusebox.proto.v1.Cause encode(BurnCause cause) {
        dev.fusebox.proto.v1.Cause.Builder wire = dev.fusebox.proto.v1.Cause.newBuilder();
        cause.lifeless()
                .ifPresent(lifeless -> wire.setLifelessPlace(lifeless.place())
                        .setLifelessLimitSeconds(lifeless.limitSeconds())
                        .setLearntLifelessSeconds(lifeless.learntSeconds()));
        return wire.setKind(encode(cause.kind()))
                .setVerdict(cause.verdict()
                        .map(GroupCodec::encode)
                        .orElse(dev.fusebox.proto.v1.VerdictKind.VERDICT_UNSPECIFIED))
                .addAllSubjects(cause.subjects().stream().map(MemberId::value).toList())
                .setOrigin(cause.origin().value())
                .setDetail(cause.detail())
                .setTrigger(dev.fusebox.proto.v1.Cause.Trigger.valueOf(
                        cause.trigger().name()))
                .setUncorroborated(cause.uncorroborated())
                .build();
    }

    public static BurnCause decode(dev.fusebox.proto.v1.Cause wire) {
        FieldValidator.count("subjects", wire.getSubjectsCount(), BurnCause.MAX_SUBJECTS);
        List<MemberId> subjects =
                wire.getSubjectsList().stream().map(FieldValidator::member).toList();
        BurnCause.Kind kind = decode(wire.getKind());
        Optional<VerdictKind> verdict =
                kind == BurnCause.Kind.VERDICT ? Optional.of(decode(wire.getVerdict())) : Optional.empty();
        String detail = FieldValidator.text("detail", wire.getDetail(), BurnCause.MAX_DETAIL_LENGTH);
        return new BurnCause(
                kind,
                verdict,
                subjects,
                FieldValidator.member(wire.getOrigin()),
                detail,
                wire.getUncorroborated(),
                trigger(wire),
                ClockCodec.lifeless(wire));
    }

    /** A trigger that a later release has added counts as the most general one of its kind of cause. */
    private static Trigger trigger(dev.fusebox.proto.v1.Cause wire) {
        if (wire.getTrigger() != dev.fusebox.proto.v1.Cause.Trigger.UNRECOGNIZED) {
            return Trigger.valueOf(wire.getTrigger().name());
        }
        return switch (wire.getVerdict()) {
            case APPLICATION_FAILED -> Trigger.UNHEALTHY;
            case REPORTED -> Trigger.PROCESS_ENDED;
            default -> wire.getKind() == dev.fusebox.proto.v1.Cause.Kind.SIGNAL ? Trigger.REQUESTED : Trigger.NONE;
        };
    }

    public static dev.fusebox.proto.v1.VerdictKind encode(VerdictKind kind) {
        return switch (kind) {
            case LEFT -> dev.fusebox.proto.v1.VerdictKind.LEFT;
            case APPLICATION_FAILED -> dev.fusebox.proto.v1.VerdictKind.APPLICATION_FAILED;
            case REPORTED -> dev.fusebox.proto.v1.VerdictKind.REPORTED;
            case LINK_DEGRADED -> dev.fusebox.proto.v1.VerdictKind.LINK_DEGRADED;
            case UNREACHABLE -> dev.fusebox.proto.v1.VerdictKind.UNREACHABLE;
            case ISOLATED -> dev.fusebox.proto.v1.VerdictKind.ISOLATED;
        };
    }

    private static VerdictKind decode(dev.fusebox.proto.v1.VerdictKind wire) {
        return switch (wire) {
            case LEFT -> VerdictKind.LEFT;
            case APPLICATION_FAILED -> VerdictKind.APPLICATION_FAILED;
            case REPORTED -> VerdictKind.REPORTED;
            case LINK_DEGRADED -> VerdictKind.LINK_DEGRADED;
            case UNREACHABLE -> VerdictKind.UNREACHABLE;
            case ISOLATED -> VerdictKind.ISOLATED;
            case VERDICT_UNSPECIFIED, UNRECOGNIZED -> throw FieldValidator.unknown("verdict");
        };
    }

    private static dev.fusebox.proto.v1.Cause.Kind encode(BurnCause.Kind kind) {
        return switch (kind) {
            case VERDICT -> dev.fusebox.proto.v1.Cause.Kind.VERDICT;
            case SIGNAL -> dev.fusebox.proto.v1.Cause.Kind.SIGNAL;
            case NOT_FORMED -> dev.fusebox.proto.v1.Cause.Kind.NOT_FORMED;
            case EPOCH_LOST -> dev.fusebox.proto.v1.Cause.Kind.EPOCH_LOST;
            case TOMBSTONE -> dev.fusebox.proto.v1.Cause.Kind.TOMBSTONE;
        };
    }

    private static BurnCause.Kind decode(dev.fusebox.proto.v1.Cause.Kind wire) {
        return switch (wire) {
            case VERDICT -> BurnCause.Kind.VERDICT;
            case SIGNAL -> BurnCause.Kind.SIGNAL;
            case NOT_FORMED -> BurnCause.Kind.NOT_FORMED;
            case EPOCH_LOST -> BurnCause.Kind.EPOCH_LOST;
            case TOMBSTONE -> BurnCause.Kind.TOMBSTONE;
            case CAUSE_UNSPECIFIED, UNRECOGNIZED -> throw FieldValidator.unknown("cause");
        };
    }

    public static dev.fusebox.proto.v1.FuseState encode(FuseState state) {
        return switch (state) {
            case FORMING -> dev.fusebox.proto.v1.FuseState.FORMING;
            case INTACT -> dev.fusebox.proto.v1.FuseState.INTACT;
            case BURNT -> dev.fusebox.proto.v1.FuseState.BURNT;
        };
    }

    static List<dev.fusebox.proto.v1.GroupEpoch> encodeEpochs(List<GroupEpoch> epochs) {
        return epochs.stream().map(GroupCodec::encode).toList();
    }

    static List<GroupEpoch> decodeEpochs(List<dev.fusebox.proto.v1.GroupEpoch> wire) {
        FieldValidator.count("epochs", wire.size(), FieldValidator.MAX_GROUPS);
        return wire.stream().map(GroupCodec::decode).toList();
    }
}
