package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Cause;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes an incident's cause for people, after everything is decided. Pure. */
record CauseText(EpochEvidence known) {
    private static final int MAX_LENGTH = 300;

    String of(Cause burn) {
        String word =
                switch (burn.getKind()) {
                    case VERDICT -> Case.word(burn.getVerdict());
                    case SIGNAL, NOT_FORMED, EPOCH_LOST, TOMBSTONE ->
                        Reason.camelCase(burn.getKind().name());
                    case CAUSE_UNSPECIFIED, UNRECOGNIZED -> "Unknown";
                };
        return text(word, burn.getSubjectsList(), burn.getDetail());
    }

    String of(Finding found) {
        List<String> pods = found.subjects();
        List<CommandReport> reports = pods.stream()
                .flatMap(uid -> Stream.ofNullable(known.reports.get(uid)))
                .toList();
        return switch (found.kind()) {
            case COMMAND_FAILED ->
                text("CommandFailed", pods, "it " + reports.getFirst().describe());
            case CONNECTIONS_CLOSED ->
                text("ConnectionsClosed", pods, "other commands failed because its connections closed");
            case HUNG ->
                text(
                        "MemberHangs",
                        pods,
                        "a rank that waited for it has failed. "
                                + known.namedHang.orElseThrow().because());
            case POD_LOST -> of(found.loss().orElseThrow());
            case UNCLEAR -> text("Unclear", List.of(), join("; ", reports, one -> one.name() + " " + one.describe()));
        };
    }

    private String of(PodLoss loss) {
        String what =
                switch (loss.kind()) {
                    case DELETED -> "its pod was deleted";
                    case EVICTED -> "its pod was evicted";
                    case FAILED -> "its pod failed: " + loss.failure();
                    case DECLARED_FAILED -> "it was declared failed";
                };
        return text(Case.word(loss.verdict()), List.of(loss.uid()), what + ", and other commands failed with it");
    }

    private String text(String word, List<String> uids, String what) {
        String ends = uids.stream()
                .flatMap(uid -> Stream.ofNullable(known.containerEnds.get(uid)))
                .collect(Collectors.joining("; "));
        // The text of a failed pod has the exit code too.
        String detail = ends.isEmpty() || what.isEmpty()
                ? what + ends
                : what.replaceFirst(": \\S+ \\S+, exit code \\d+", "") + "; " + ends;
        String names =
                join(", ", uids, uid -> known.names.get(uid) instanceof IncidentDetails.Member pod ? pod.name() : uid);
        String text = word + (names.isEmpty() ? "" : " " + names) + (detail.isEmpty() ? "" : " (" + detail + ")");
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }

    private static <T> String join(String separator, List<T> parts, Function<T, String> text) {
        return String.join(separator, parts.stream().map(text).toList());
    }
}
