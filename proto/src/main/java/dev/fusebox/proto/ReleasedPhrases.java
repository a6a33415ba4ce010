package dev.fusebox.proto;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Cause.Trigger;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the trigger of a stored cause from its phrase. An incident in a status has no trigger, and neither has a state
 * file of an agent up to 0.3.0. No other class reads these phrases, and their writers must not change them.
 */
public final class ReleasedPhrases {
    /** The detail of a departure. A stored incident has no trigger, so this must not change either. */
    public static final String DEPARTURE = "it leaves, and the job needs its rank";

    private static final Map<String, Trigger> SIGNALS = Map.of(
            "(?s)(MemberHangs|AllRanksWait|JobHangs): .*",
            Trigger.HANG,
            "rank \\d+ ended with exit code \\d+",
            Trigger.COMMAND_FAILED,
            "rank \\d+ ended with exit code \\d+ after it lost a peer",
            Trigger.COMMAND_LOST_PEER,
            "rank \\d+ has ended its command, because it lost its agent",
            Trigger.AGENT_LOST,
            "a member joined",
            Trigger.JOINED,
            "it was told to end, so all members save",
            Trigger.DEPARTS,
            DEPARTURE,
            Trigger.DEPARTS,
            "another member's pod ends, so all members save",
            Trigger.OTHER_DEPARTS,
            "the members changed, or the agent restarted, before a command had started",
            Trigger.MEMBERS_CHANGED);

    private ReleasedPhrases() {}

    /** Returns the cause with a trigger, if its kind has one. That of a later release counts as missing. */
    public static Cause withTrigger(Cause cause) {
        if (cause.getTrigger() != Trigger.NONE && cause.getTrigger() != Trigger.UNRECOGNIZED) {
            return cause;
        }
        String detail = cause.getDetail();
        Trigger trigger = switch (cause.getVerdict()) {
            case APPLICATION_FAILED ->
                detail.matches("lifeline closed(; container .*)?") ? Trigger.PROCESS_ENDED : Trigger.UNHEALTHY;
            case REPORTED -> detail.matches("its (pod is gone|node .*)") ? Trigger.POD_REMOVED : Trigger.PROCESS_ENDED;
            default -> cause.getKind() == Cause.Kind.SIGNAL ? ofSignal(detail) : Trigger.NONE;
        };
        return cause.toBuilder().setTrigger(trigger).build();
    }

    /** Returns the trigger of a signal with that reason. */
    private static Trigger ofSignal(String reason) {
        Optional<String> phrase =
                SIGNALS.keySet().stream().filter(reason::matches).findAny();
        return phrase.map(SIGNALS::get).orElse(Trigger.REQUESTED);
    }

    /** Reads an incident's cause from a status, such as {@code Signal train-1 (a member joined)}. */
    public static Cause ofStatus(String text, List<String> subjects) {
        String word = text.split(" ", 2)[0];
        Cause.Builder cause = Cause.newBuilder().addAllSubjects(subjects);
        cause.setDetail(text.replaceAll("^[^(]*\\(?|\\)$", ""));
        switch (word) {
            case "Unclear" -> {}
            case "Signal" -> cause.setKind(Cause.Kind.SIGNAL);
            case "Left" -> cause.setKind(Cause.Kind.VERDICT).setVerdict(VerdictKind.LEFT);
            case "ApplicationFailed" -> cause.setKind(Cause.Kind.VERDICT).setVerdict(VerdictKind.APPLICATION_FAILED);
            // The other words all blame their subjects, and the status has their kind of failure.
            default -> cause.setKind(Cause.Kind.VERDICT);
        }
        return withTrigger(cause.build());
    }
}
