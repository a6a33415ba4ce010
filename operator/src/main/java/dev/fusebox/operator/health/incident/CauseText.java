package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Cause;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the sentence that users read in an incident's {@code cause}, such as "Unreachable train-1 (2 of 2 votes)". The
 * sentence has a keyword, the names of the pods concerned, and details in brackets. The cause has already been decided
 * by {@link Explanation}. Pure.
 *
 * @param known the evidence about the group's failed epoch, which supplies pod names, errors and the kubelet's
 *     descriptions of terminated containers
 */
record CauseText(EpochEvidence known) {
    /** The sentence is also sent to the agents, in a message that has room for this many characters. */
    private static final int MAX_LENGTH = 300;

    /** Describes the cause that the agents have reported for a burn. */
    String of(Cause burn) {
        String word = switch (burn.getKind()) {
            case VERDICT -> Case.word(burn.getVerdict());
            case SIGNAL, NOT_FORMED, EPOCH_LOST, TOMBSTONE ->
                Reason.camelCase(burn.getKind().name());
            case CAUSE_UNSPECIFIED, UNRECOGNIZED -> "Unknown";
        };
        return text(word, burn.getSubjectsList(), burn.getDetail());
    }

    /** Describes the cause that {@link CauseRule} has found by comparing the errors of the commands. */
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
        String what = switch (loss.kind()) {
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
        // When the kubelet has described a container's end, the exit code is cut from the text of a failed pod, because
        // it would otherwise appear twice.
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
