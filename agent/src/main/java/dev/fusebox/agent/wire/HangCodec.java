package dev.fusebox.agent.wire;

import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.RankActivity;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.ActivityReports;
import dev.fusebox.proto.v1.HangDiagnosis;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.ProgressStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The messages of hang detection. Decoding throws {@link IllegalArgumentException} on anything out of range. */
public final class HangCodec {
    /** The largest step that JSON and the FailureGroup's status hold exactly. */
    public static final long MAX_STEP = (1L << 53) - 1;

    private HangCodec() {}

    /** Returns a diagnosis without control characters. */
    public static Diagnosis diagnosis(String activity, Stream<String> errorLines, Stream<String> outputLines) {
        return new Diagnosis(
                PrintableText.of(activity),
                errorLines.map(PrintableText::of).toList(),
                outputLines.map(PrintableText::of).toList());
    }

    public static ProgressReport encode(GroupEpoch groupEpoch, Progress progress) {
        ProgressReport.Builder wire = ProgressReport.newBuilder()
                .setGroupEpoch(GroupCodec.encode(groupEpoch))
                .setState(ProgressReport.State.valueOf(progress.state().name()));
        ClockCodec.encode(progress.clock(), wire);
        progress.step().ifPresent(wire::setStep);
        progress.hang()
                .ifPresent(hang -> wire.setHangMilliseconds(hang.millis())
                        .addAllHungMembers(
                                hang.members().stream().map(MemberId::value).toList())
                        .addAllHungProcesses(
                                hang.processes().stream().map(RankCodec::encode).toList())
                        .setBecause(PrintableText.of(hang.because()))
                        .setDiagnosis(encode(hang.diagnosis())));
        return wire.build();
    }

    static ProgressStatus encode(Message.ProgressStatus status) {
        return ProgressStatus.newBuilder()
                .setProgress(encode(status.groupEpoch(), status.progress()))
                .setCoordinator(status.coordinator().value())
                .setSequence(status.sequence())
                .addAllSideGroups(status.sideGroups())
                .setPauseMilliseconds(status.lastRecord().millis())
                .addAllPauseMembers(status.lastRecord().members().stream()
                        .map(MemberId::value)
                        .toList())
                .build();
    }

    static ActivityReports encode(Message.ActivityReports reports) {
        ActivityReports.Builder wire =
                ActivityReports.newBuilder().setGroupEpoch(GroupCodec.encode(reports.groupEpoch()));
        for (Activity activity : reports.reports()) {
            ActivityReports.Report.Builder report = ActivityReports.Report.newBuilder()
                    .setMember(activity.member().value())
                    .setSignal(ActivityReports.Signal.valueOf(activity.signal().name()))
                    .setSampleAgeMilliseconds(activity.sampleAgeMillis())
                    .setIdleMilliseconds(activity.idleMillis())
                    .setSentAgoMilliseconds(activity.sentAgoMillis())
                    .setRole(ActivityReports.Role.valueOf(activity.role().name()))
                    .setUnread(activity.unread())
                    .setStepBeforeReset(activity.stepBeforeReset())
                    .setOnlyStartTraffic(activity.onlyStartTraffic())
                    .setLifelessMilliseconds(activity.vitals().lifelessMillis())
                    .setRaisedTimeoutMilliseconds(activity.vitals().raisedTimeoutMillis())
                    .setWorkingMilliseconds(activity.vitals().workingMillis())
                    .setLifeSign(ActivityReports.LifeSign.valueOf(
                            activity.vitals().sign().name()))
                    .setOwnPauseMilliseconds(activity.pauses().ownMillis())
                    .setUnnamedPauseMilliseconds(activity.pauses().unnamedMillis());
            activity.step().ifPresent(report::setStep);
            if (!activity.diagnosis().equals(Diagnosis.NONE)) {
                report.setDiagnosis(encode(activity.diagnosis()));
            }
            if (!activity.ranks().equals(RankActivity.NONE)) {
                report.setRanks(RankCodec.encode(activity.ranks()));
            }
            wire.addReports(report);
        }
        return wire.build();
    }

    private static HangDiagnosis encode(Diagnosis diagnosis) {
        return HangDiagnosis.newBuilder()
                .setActivity(diagnosis.activity())
                .addAllErrorLines(diagnosis.errorLines())
                .addAllOutputLines(diagnosis.output())
                .build();
    }

    static Message.ProgressStatus decode(ProgressStatus wire) {
        return new Message.ProgressStatus(
                GroupCodec.decode(wire.getProgress().getGroupEpoch()),
                FieldValidator.member(wire.getCoordinator()),
                FieldValidator.positive("sequence", wire.getSequence()),
                decode(wire.getProgress()),
                new PauseHistory.Pause(
                        members(wire.getPauseMembersList(), 0),
                        FieldValidator.counter("pause", wire.getPauseMilliseconds())),
                RankCodec.sideGroups(wire.getSideGroupsList()));
    }

    static Message.ActivityReports decode(ActivityReports wire) {
        FieldValidator.count("reports", wire.getReportsCount(), Message.ActivityReports.MAX_REPORTS);
        return new Message.ActivityReports(
                GroupCodec.decode(wire.getGroupEpoch()),
                wire.getReportsList().stream().map(HangCodec::decode).toList());
    }

    private static Progress decode(ProgressReport wire) {
        Progress.State state = wire.getState() == ProgressReport.State.UNRECOGNIZED
                ? Progress.State.NO_TRAFFIC
                : Progress.State.valueOf(wire.getState().name());
        boolean named = state == Progress.State.MEMBER_HANGS;
        boolean explained =
                state == Progress.State.NO_MEMBER_NAMED && !wire.getBecause().isEmpty();
        Optional<Hang> hang = !named && !explained
                ? Optional.empty()
                : Optional.of(new Hang(
                        FieldValidator.counter("hang", wire.getHangMilliseconds()),
                        named ? members(wire.getHungMembersList(), 1) : List.of(),
                        FieldValidator.text("because", wire.getBecause(), Hang.MAX_BECAUSE),
                        decode(wire.getDiagnosis()),
                        RankCodec.decode(wire.getHungProcessesList())));
        return new Progress(state, step(wire.hasStep(), wire.getStep()), hang, ClockCodec.reading(wire));
    }

    private static Activity decode(ActivityReports.Report wire) {
        return new Activity(
                FieldValidator.member(wire.getMember()),
                Activity.Signal.valueOf(wire.getSignal().name()),
                FieldValidator.counter("sample age", wire.getSampleAgeMilliseconds()),
                FieldValidator.counter("idle time", wire.getIdleMilliseconds()),
                FieldValidator.counter("send age", wire.getSentAgoMilliseconds()),
                Activity.Role.valueOf(wire.getRole().name()),
                wire.getUnread(),
                step(wire.hasStep(), wire.getStep()),
                new PauseHistory(
                        FieldValidator.counter("own pause", wire.getOwnPauseMilliseconds()),
                        FieldValidator.counter("unnamed pause", wire.getUnnamedPauseMilliseconds())),
                wire.hasDiagnosis() ? decode(wire.getDiagnosis()) : Diagnosis.NONE,
                FieldValidator.inRange("step before reset", wire.getStepBeforeReset(), 0, MAX_STEP),
                wire.getOnlyStartTraffic(),
                RankCodec.decode(wire.getRanks()),
                ClockCodec.vitals(wire));
    }

    private static Diagnosis decode(HangDiagnosis wire) {
        return diagnosis(wire.getActivity(), wire.getErrorLinesList().stream(), wire.getOutputLinesList().stream());
    }

    private static OptionalLong step(boolean present, long step) {
        return present ? OptionalLong.of(FieldValidator.inRange("step", step, 0, MAX_STEP)) : OptionalLong.empty();
    }

    private static List<MemberId> members(List<String> ids, int min) {
        FieldValidator.inRange("members", ids.size(), min, Hang.MAX_MEMBERS);
        return ids.stream().map(FieldValidator::member).toList();
    }
}
