package dev.fusebox.agent.operator;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.wire.EvidenceCodec;
import dev.fusebox.agent.wire.FieldsForLastRelease;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.MemberReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds the reports for the operator. Remembers when the application was notified of each burn, and reports that as an
 * age. Not thread-safe.
 */
final class ReportBuilder {
    /** Maximum number of groups in a Hello. */
    static final int MAX_GROUPS = 64;

    private final Map<GroupEpoch, BurnTiming> timings = new LinkedHashMap<>();

    /** The causes of burns. A new leader needs them even for epochs that are no longer current. */
    private final Map<GroupEpoch, BurnCause> causes = new LinkedHashMap<>();

    private final Map<GroupEpoch, Detection> settings = new LinkedHashMap<>();

    private record BurnTiming(
            long atNanos,
            long detectionNanos,
            Optional<Contact> contact,
            Optional<EpochSteps.Step> lastStep,
            Optional<Boolean> tookPart) {}

    void remember(
            Notice.FuseBurnt burnt, Optional<EpochSteps.Step> lastStep, Optional<Boolean> tookPart, long nowNanos) {
        putBounded(
                timings,
                burnt.groupEpoch(),
                new BurnTiming(nowNanos, burnt.detectionNanos(), burnt.contact(), lastStep, tookPart));
    }

    /** Keeps an epoch's settings, for a later leader. */
    void remember(GroupEpoch groupEpoch, Detection detection) {
        settings.keySet().removeIf(earlier -> earlier.group().equals(groupEpoch.group()));
        putBounded(settings, groupEpoch, detection);
    }

    private static <V> void putBounded(Map<GroupEpoch, V> newest, GroupEpoch groupEpoch, V value) {
        if (newest.size() >= MAX_GROUPS && !newest.containsKey(groupEpoch)) {
            newest.remove(newest.keySet().iterator().next());
        }
        newest.put(groupEpoch, value);
    }

    AgentHello hello(AgentInfo agent, long nowNanos) {
        AgentHello.Builder hello = FieldsForLastRelease.hello(agent.self()).setApplication(agent.application());
        List<GroupReport> reports = new ArrayList<>();
        agent.views().forEach(view -> reports.add(group(view, agent, nowNanos)));
        List<GroupEpoch> known =
                agent.views().stream().map(GroupView::groupEpoch).toList();
        agent.tombstones().stream()
                .filter(tombstone -> !known.contains(tombstone))
                .forEach(tombstone -> reports.add(keepPromise(tombstone(tombstone, nowNanos), tombstone, agent)
                        .build()));
        // The newest tombstones are the ones that matter.
        int groups = Math.min(known.size(), MAX_GROUPS);
        hello.addAllGroups(reports.subList(0, groups));
        hello.addAllGroups(
                reports.subList(Math.max(known.size(), reports.size() - (MAX_GROUPS - groups)), reports.size()));
        return hello.build();
    }

    GroupReport group(GroupView view, AgentInfo agent, long nowNanos) {
        return keepPromise(group(view, nowNanos), view.groupEpoch(), agent)
                .setHeldOut(agent.holdsOut(view.groupEpoch().group()))
                .build();
    }

    /** A member that has agreed that the commands step aside is no witness, because its silence ends none of them. */
    private static GroupReport.Builder keepPromise(GroupReport report, GroupEpoch epoch, AgentInfo agent) {
        return agent.hasGivenUpWitness(epoch) ? report.toBuilder().setTookPart(false) : report.toBuilder();
    }

    GroupReport group(GroupView view, long nowNanos) {
        GroupReport.Builder report = GroupReport.newBuilder()
                .setGroupEpoch(GroupCodec.encode(view.groupEpoch()))
                .setRevision(view.revision())
                .setRingSeed(view.ringSeed())
                .setFuse(GroupCodec.encode(view.fuse()));
        view.cause().ifPresent(cause -> {
            report.setCause(GroupCodec.encode(cause));
            putBounded(causes, view.groupEpoch(), cause);
        });
        Optional.ofNullable(settings.get(view.groupEpoch())).ifPresent(report::setDetection);
        ages(report, view.groupEpoch(), nowNanos);
        return report.build();
    }

    private GroupReport tombstone(GroupEpoch groupEpoch, long nowNanos) {
        GroupReport.Builder report = GroupReport.newBuilder()
                .setGroupEpoch(GroupCodec.encode(groupEpoch))
                .setFuse(GroupCodec.encode(FuseState.BURNT));
        Optional.ofNullable(causes.get(groupEpoch)).ifPresent(cause -> report.setCause(GroupCodec.encode(cause)));
        ages(report, groupEpoch, nowNanos);
        return report.build();
    }

    private void ages(GroupReport.Builder report, GroupEpoch groupEpoch, long nowNanos) {
        BurnTiming when = timings.get(groupEpoch);
        if (when != null) {
            report.setDetectionMilliseconds((int) Nanos.toMillis(when.detectionNanos()))
                    .setToldAgeMilliseconds(Nanos.toMillis(nowNanos - when.atNanos()));
            when.tookPart().ifPresent(report::setTookPart);
            when.contact().map(ReportBuilder::lostContact).ifPresent(report::setLostContact);
            when.lastStep().ifPresent(step -> report.setLastStep(StepReporter.encode(step, when.atNanos())));
        }
    }

    private static LostContact.Symptom symptom(Contact.Link link) {
        return switch (link) {
            case DIRECT, INDIRECT -> LostContact.Symptom.SYMPTOM_UNSPECIFIED;
            case UNRESPONSIVE -> LostContact.Symptom.UNRESPONSIVE;
            case REFUSED -> LostContact.Symptom.REFUSED;
            case SILENT -> LostContact.Symptom.SILENT;
        };
    }

    private static LostContact lostContact(Contact contact) {
        return LostContact.newBuilder()
                .setSymptom(symptom(contact.link()))
                .setSilentMilliseconds(Nanos.toMillis(contact.silentNanos()))
                .build();
    }

    /**
     * Returns a report of a member's current state; empty while that state is Forming.
     *
     * @param unconnected whether this agent's attempts to connect to the member are failing
     */
    static Optional<MemberReport> member(GroupEpoch groupEpoch, MemberView view, boolean unconnected) {
        MemberReport.Builder report = about(groupEpoch, view.member().id())
                .setVotes(view.votes())
                .setUncorroborated(view.uncorroborated())
                .setObservers(view.observers())
                .setLevelMilli(view.levelMilli());
        switch (view.state()) {
            case FORMING -> {
                return Optional.empty();
            }
            case MISSING -> report.setState(MemberReport.State.MISSING).setUnconnected(unconnected);
            case HEALTHY -> report.setState(MemberReport.State.HEALTHY);
            case SUSPECTED -> report.setState(MemberReport.State.SUSPECTED);
            case FAILED -> report.setState(MemberReport.State.FAILED);
            case LEFT -> report.setState(MemberReport.State.HAS_LEFT);
        }
        if (!view.blindObservers().isEmpty()) {
            report.setVerdict(GroupCodec.encode(VerdictKind.LINK_DEGRADED))
                    .addAllBlindObservers(
                            view.blindObservers().stream().map(MemberId::value).toList());
        }
        view.verdict().ifPresent(verdict -> report.setVerdict(GroupCodec.encode(verdict)));
        return Optional.of(report.build());
    }

    /**
     * Returns a report of the transition in a notice; empty if the notice is not about a single member.
     *
     * @param unconnected whether this agent's attempts to connect to a member are failing
     */
    static Optional<MemberReport> member(Notice notice, Predicate<MemberId> unconnected) {
        GroupEpoch in = notice.groupEpoch();
        return switch (notice) {
            case Notice.MemberSuspected n ->
                Optional.of(about(in, n.subject())
                        .setState(MemberReport.State.SUSPECTED)
                        .setVotes(n.votes())
                        .setObservers(n.observers())
                        .setLevelMilli(n.levelMilli())
                        .build());
            case Notice.MemberFailed n ->
                Optional.of(about(in, n.verdict().subject())
                        .setState(MemberReport.State.FAILED)
                        .setVerdict(GroupCodec.encode(n.verdict().kind()))
                        .setUncorroborated(n.verdict().uncorroborated())
                        .setSymptom(
                                n.link().map(ReportBuilder::symptom).orElse(LostContact.Symptom.SYMPTOM_UNSPECIFIED))
                        .setVotes(n.votes())
                        .setObservers(n.observers())
                        .setLevelMilli(n.levelMilli())
                        .build());
            case Notice.MembersReported n -> Optional.empty();
            case Notice.MemberRefuted n -> plain(in, n.subject(), MemberReport.State.HEALTHY);
            case Notice.MemberRecovered n -> plain(in, n.subject(), MemberReport.State.HEALTHY);
            case Notice.MemberJoined n -> plain(in, n.subject(), MemberReport.State.HEALTHY);
            case Notice.MemberMissing n ->
                Optional.of(about(in, n.subject())
                        .setState(MemberReport.State.MISSING)
                        .setUnconnected(unconnected.test(n.subject()))
                        .build());
            case Notice.MemberLeft n -> plain(in, n.subject(), MemberReport.State.HAS_LEFT);
            case Notice.LinkDegraded n ->
                Optional.of(about(in, n.subject())
                        .setState(MemberReport.State.HEALTHY)
                        .setVerdict(GroupCodec.encode(VerdictKind.LINK_DEGRADED))
                        .addAllBlindObservers(
                                n.blindObservers().stream().map(MemberId::value).toList())
                        .build());
            case Notice.HangDetected n -> Optional.empty();
            case Notice.HangEnded n -> Optional.empty();
            case Notice.RestartHindered n -> Optional.empty();
            case Notice.RosterAcknowledged n -> Optional.empty();
            case Notice.RemovedFromGroup n -> Optional.empty();
            case Notice.FuseIntact n -> Optional.empty();
            case Notice.FuseBurnt n -> Optional.empty();
        };
    }

    static AgentMessage message(GroupReport report) {
        return AgentMessage.newBuilder().setGroup(report).build();
    }

    static AgentMessage message(MemberReport report) {
        return AgentMessage.newBuilder().setMember(report).build();
    }

    static AgentMessage message(Evidence evidence) {
        return AgentMessage.newBuilder()
                .setEvidence(EvidenceCodec.encode(evidence))
                .build();
    }

    private static Optional<MemberReport> plain(GroupEpoch in, MemberId subject, MemberReport.State state) {
        return Optional.of(about(in, subject).setState(state).build());
    }

    private static MemberReport.Builder about(GroupEpoch in, MemberId subject) {
        return MemberReport.newBuilder().setGroupEpoch(GroupCodec.encode(in)).setSubject(subject.value());
    }
}
