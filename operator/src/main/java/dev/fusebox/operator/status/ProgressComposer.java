package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.HangStatus;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.Hangs;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.proto.v1.HungProcess;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Composes what the status says about the application's progress. Pure. */
final class ProgressComposer {
    private static final int MAX_ERROR_LINES = 1_024;
    private static final int MAX_OUTPUT = 2_048;
    private static final int MAX_LOCATION = 96;
    private static final String RANKS_MISSING =
            " Not all ranks report now, which is normal during a start. Without PyTorch, let the application report its step with POST /v1/progress.";
    private static final String USE_STEPS =
            " To detect hangs, use fusebox-run --watch-ranks, or let the application report its step with POST /v1/progress.";
    private static final String USE_CHECK = " An application check finds a hung server without that.";

    private ProgressComposer() {}

    static ConditionDraft condition(GroupState state) {
        ProgressReport report = state.progress();
        String type = ConditionReason.APPLICATION_PROGRESSING;
        String subject = subject(state);
        String advice = advice(state);
        return switch (report.getState()) {
            case PROGRESSING ->
                SlowdownText.of(state.pace())
                        .map(slower -> ConditionDraft.yes(type, slower.reason(), slower.message()))
                        .orElseGet(() -> ConditionDraft.yes(
                                type,
                                ConditionReason.PROGRESSING,
                                subject + " progresses, or pauses for no longer than before."));
            case MEMBER_HANGS -> ConditionDraft.no(type, ConditionReason.MEMBER_HANGS, evidence(report));
            case LEARNING ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.LEARNING,
                        subject + " has only just begun to work. Hangs are reported after "
                                + (hasSteps(state) ? "a few more steps." : "some more traffic."));
            case NO_MEMBER_NAMED ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.NO_MEMBER_NAMED,
                        !report.getBecause().isEmpty()
                                ? evidence(report)
                                : subject
                                        + " pauses for longer than before, but no member stands out: all may be computing, or all may hang. Fusebox does nothing.");
            case SENSOR_UNAVAILABLE ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.SENSOR_UNAVAILABLE,
                        "An agent cannot read its pod's connections from the kernel, as under gVisor." + advice);
            case SERVICE_MESH ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.SERVICE_MESH,
                        "The proxy of a service mesh owns the connections." + advice);
            case TOO_MANY_CONNECTIONS ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.TOO_MANY_CONNECTIONS,
                        "A pod has too many connections to read them every second." + advice);
            case SHARED_ADDRESS ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.SHARED_ADDRESS,
                        "Members share an IP address, so their connections cannot be told apart." + advice);
            case NO_TRAFFIC, UNRECOGNIZED ->
                ConditionDraft.unknown(
                        type,
                        ConditionReason.NO_TRAFFIC,
                        "The members show no steady traffic on lasting TCP connections with each other." + advice);
        };
    }

    /** Returns what the sentences about progress call the group's application. */
    static String subject(GroupState state) {
        if (hasSteps(state)) {
            return "The job";
        }
        return state.isService() ? "The service" : "The replica";
    }

    private static boolean hasSteps(GroupState state) {
        return state.type().map(GroupType::isJob).orElse(true);
    }

    private static String advice(GroupState state) {
        if (!hasSteps(state)) {
            return USE_CHECK;
        }
        return state.protection().watchesRanks() ? RANKS_MISSING : USE_STEPS;
    }

    static List<String> hungPods(GroupState state) {
        return state.progress().getHungMembersList().stream()
                .flatMap(uid -> name(state, uid).stream())
                .toList();
    }

    static Optional<HangStatus> hang(GroupState state) {
        ProgressReport report = state.progress();
        Optional<Hangs.Span> counted = state.timeLost().hangs().ongoing();
        if (!ProgressTracker.showsHang(report) && counted.isEmpty()) {
            return Optional.empty();
        }
        HangStatus hang = new HangStatus();
        counted.ifPresent(span -> {
            hang.since = span.since().toString();
            hang.seconds = span.seconds();
        });
        hang.pods = hungPods(state);
        if (report.getHungProcessesCount() > 0) {
            hang.processes = report.getHungProcessesList().stream()
                    .map(process -> process(state, process))
                    .toList();
        }
        hang.errorLines = text(report.getDiagnosis().getErrorLinesList(), MAX_ERROR_LINES);
        hang.output = text(report.getDiagnosis().getOutputLinesList(), MAX_OUTPUT);
        return Optional.of(hang);
    }

    private static String evidence(ProgressReport report) {
        return "No progress for " + report.getHangMilliseconds() / 1_000 + " s. " + report.getBecause();
    }

    private static HangStatus.HungProcess process(GroupState state, HungProcess reported) {
        HangStatus.HungProcess process = new HangStatus.HungProcess();
        process.member = name(state, reported.getMember()).orElse(null);
        process.rank = reported.getRank();
        process.pid = reported.getPid();
        process.location = text(List.of(reported.getLocation()), MAX_LOCATION);
        return process;
    }

    private static @Nullable String text(List<String> lines, int maxLength) {
        String text = String.join("\n", lines);
        return text.isEmpty() ? null : text.substring(0, Math.min(text.length(), maxLength));
    }

    private static Optional<String> name(GroupState state, String uid) {
        return state.selected().stream()
                .filter(pod -> pod.uid().equals(uid))
                .map(PodFact::name)
                .findFirst();
    }
}
