package dev.fusebox.agent.wire;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;

/** Rosters and the settings in them. Decoding throws {@link IllegalArgumentException} on anything out of range. */
public final class RosterCodec {
    /** The protocol version that this agent speaks. */
    public static final int PROTOCOL_VERSION = 1;

    private RosterCodec() {}

    public static dev.fusebox.proto.v1.Roster encode(Roster roster) {
        return dev.fusebox.proto.v1.Roster.newBuilder()
                .setGroupEpoch(GroupCodec.encode(roster.groupEpoch()))
                .setRevision(roster.revision())
                .setProtocolVersion(PROTOCOL_VERSION)
                .addAllMembers(
                        roster.members().stream().map(RosterCodec::encode).toList())
                .setDetection(encode(roster.detection()))
                .setFate(
                        switch (roster.fate()) {
                            case NONE -> dev.fusebox.proto.v1.Fate.NONE;
                            case NOTIFY -> dev.fusebox.proto.v1.Fate.NOTIFY;
                        })
                .setBurnOnLeave(roster.burnOnLeave())
                .setRingSeed(roster.ringSeed())
                .build();
    }

    public static Roster decode(dev.fusebox.proto.v1.Roster wire) {
        FieldValidator.count("members", wire.getMembersCount(), Roster.MAX_MEMBERS);
        List<RosterMember> members =
                wire.getMembersList().stream().map(RosterCodec::decode).toList();
        Fate fate = switch (wire.getFate()) {
            case NONE -> Fate.NONE;
            // PodCodec handles what a fate does to the pod. An unknown fate from a newer operator still
            // notifies: refusing it would leave this member out, and the epoch could not form.
            case NOTIFY, RESTART_CONTAINERS, RESTART_PODS, UNRECOGNIZED -> Fate.NOTIFY;
            case FATE_UNSPECIFIED -> throw FieldValidator.unknown("fate");
        };
        return new Roster(
                GroupCodec.decode(wire.getGroupEpoch()),
                FieldValidator.positive("revision", wire.getRevision()),
                members,
                decode(wire.getDetection()),
                fate,
                wire.getBurnOnLeave(),
                FieldValidator.counter("ring seed", wire.getRingSeed()));
    }

    private static dev.fusebox.proto.v1.RosterMember encode(RosterMember member) {
        return dev.fusebox.proto.v1.RosterMember.newBuilder()
                .setId(member.id().value())
                .setName(member.name())
                .setAddress(PeerAddress.hostAndPort(member.address()))
                .setTls(PeerAddress.isTls(member.address()))
                .setNode(member.node())
                .setZone(member.zone())
                .setJoinedRevision(member.joinedRevision())
                .setRankOrder(member.rankOrder())
                .build();
    }

    static RosterMember decode(dev.fusebox.proto.v1.RosterMember wire) {
        return new RosterMember(
                FieldValidator.member(wire.getId()),
                FieldValidator.text("name", wire.getName(), FieldValidator.MAX_TEXT_LENGTH),
                PeerAddress.text(
                        FieldValidator.text("address", wire.getAddress(), FieldValidator.MAX_ADDRESS_LENGTH),
                        wire.getTls()),
                FieldValidator.text("node", wire.getNode(), FieldValidator.MAX_TEXT_LENGTH),
                FieldValidator.text("zone", wire.getZone(), FieldValidator.MAX_TEXT_LENGTH),
                FieldValidator.positive("joined revision", wire.getJoinedRevision()),
                FieldValidator.counter("rank order", wire.getRankOrder()));
    }

    private static dev.fusebox.proto.v1.Detection encode(DetectionSettings settings) {
        return dev.fusebox.proto.v1.Detection.newBuilder()
                .setDetector(
                        switch (settings.detector()) {
                            case PING -> dev.fusebox.proto.v1.Detection.Detector.PING;
                            case HEARTBEAT_DEADLINE -> dev.fusebox.proto.v1.Detection.Detector.HEARTBEAT_DEADLINE;
                            case PHI_ACCRUAL -> dev.fusebox.proto.v1.Detection.Detector.PHI_ACCRUAL;
                            case CHEN_ESTIMATE -> dev.fusebox.proto.v1.Detection.Detector.CHEN_ESTIMATE;
                            case HEARTBEAT_PATH -> dev.fusebox.proto.v1.Detection.Detector.HEARTBEAT_PATH;
                            case GOSSIP_COUNTER -> dev.fusebox.proto.v1.Detection.Detector.GOSSIP_COUNTER;
                        })
                .setTimeoutMilliseconds(settings.timeoutMilliseconds())
                .setHeartbeatIntervalMilliseconds(settings.heartbeatIntervalMilliseconds())
                .setPhiThresholdMilli(settings.phiThresholdMilli())
                .setObserversPerMember(settings.observersPerMember())
                .setIndirectProbes(settings.indirectProbes())
                .setSuspicionTimeoutMilliseconds(settings.suspicionTimeoutMilliseconds())
                .setStartupGraceSeconds(settings.startupGraceSeconds())
                .setBurnOnLinkFailure(settings.burnOnLinkFailure())
                .setUnresponsiveTimeoutMilliseconds(settings.unresponsiveTimeoutMilliseconds())
                .setRefusedTimeoutMilliseconds(settings.refusedTimeoutMilliseconds())
                .setHangReportAfterSeconds(settings.hang().reportAfterSeconds())
                .setHangBurnAfterSeconds(settings.hang().burnAfterSeconds())
                .setHangBurnWhenAllWaitAfterSeconds(settings.hang().burnWhenAllWaitAfterSeconds())
                .setHangBurnWhenLifelessAfterSeconds(settings.hang().burnWhenLifelessAfterSeconds())
                .mergeFrom(ClockCodec.encode(settings.hang().learnt()))
                .build();
    }

    private static DetectionSettings decode(dev.fusebox.proto.v1.Detection wire) {
        DetectorKind detector = switch (wire.getDetector()) {
            case DETECTOR_UNSPECIFIED, PHI_ACCRUAL -> DetectorKind.PHI_ACCRUAL;
            case PING -> DetectorKind.PING;
            case HEARTBEAT_DEADLINE -> DetectorKind.HEARTBEAT_DEADLINE;
            case CHEN_ESTIMATE -> DetectorKind.CHEN_ESTIMATE;
            case HEARTBEAT_PATH -> DetectorKind.HEARTBEAT_PATH;
            case GOSSIP_COUNTER -> DetectorKind.GOSSIP_COUNTER;
            case UNRECOGNIZED -> throw FieldValidator.unknown("detector");
        };
        DetectionSettings defaults = DetectionSettings.DEFAULTS;
        int suspicionTimeout = or(wire.getSuspicionTimeoutMilliseconds(), defaults.suspicionTimeoutMilliseconds());
        return new DetectionSettings(
                detector,
                or(wire.getTimeoutMilliseconds(), defaults.timeoutMilliseconds()),
                or(wire.getHeartbeatIntervalMilliseconds(), defaults.heartbeatIntervalMilliseconds()),
                or(wire.getPhiThresholdMilli(), defaults.phiThresholdMilli()),
                or(wire.getObserversPerMember(), defaults.observersPerMember()),
                wire.hasIndirectProbes() ? wire.getIndirectProbes() : defaults.indirectProbes(),
                suspicionTimeout,
                or(wire.getStartupGraceSeconds(), defaults.startupGraceSeconds()),
                wire.getBurnOnLinkFailure(),
                wire.hasUnresponsiveTimeoutMilliseconds()
                        ? wire.getUnresponsiveTimeoutMilliseconds()
                        : defaults.unresponsiveTimeoutMilliseconds(),
                new HangSettings(
                        or(wire.getHangReportAfterSeconds(), defaults.hang().reportAfterSeconds()),
                        wire.getHangBurnAfterSeconds(),
                        wire.getHangBurnWhenAllWaitAfterSeconds(),
                        wire.getHangBurnWhenLifelessAfterSeconds(),
                        ClockCodec.learnt(wire)),
                wire.hasRefusedTimeoutMilliseconds()
                        ? wire.getRefusedTimeoutMilliseconds()
                        : DetectionSettings.defaultRefusedTimeout(suspicionTimeout));
    }

    private static int or(int value, int defaultValue) {
        return value == 0 ? defaultValue : value;
    }
}
