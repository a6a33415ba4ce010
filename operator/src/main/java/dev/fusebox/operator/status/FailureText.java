package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.incident.FailureKind;
import java.util.List;
import java.util.stream.Stream;

/** Says which pods failed and how, in words that claim no more than the evidence shows. Pure. */
final class FailureText {
    private static final int MAX_NAMES = 3;

    private FailureText() {}

    /** Returns a clause such as "a and b were killed on node1". It names no place if there are no nodes. */
    static String of(FailureKind how, List<String> pods, List<String> nodes) {
        if (pods.isEmpty()) {
            return switch (how) {
                case HUNG -> "The application hung";
                case UNCLEAR -> "The fuse burnt for an unclear reason";
                default -> "A member " + predicate(how, 1);
            };
        }
        String place = nodes.isEmpty() ? "" : " on " + listed(nodes);
        String predicate = predicate(how, pods.size());
        // After a longer predicate, the place would seem to belong to its last noun.
        return predicate.split(" ", -1).length > 2
                ? listed(pods) + place + " " + predicate
                : listed(pods) + " " + predicate + place;
    }

    private static String predicate(FailureKind how, int pods) {
        String was = pods > 1 ? "were" : "was";
        return switch (how) {
            case KILLED -> was + " killed";
            case CRASHED -> "crashed";
            case FROZEN -> "froze";
            case SILENT ->
                was + " cut off from the network, or " + (pods > 1 ? "their hosts" : "its host") + " went down";
            case CUT_OFF -> was + " cut off from the network";
            case UNREACHABLE -> "stopped answering";
            case HUNG -> "hung";
            case UNHEALTHY -> "became unhealthy";
            case LINK_BROKEN -> pods == 2 ? "lost the link between them" : "could not be reached by some members";
            case LEFT -> "left the group";
            case JOINED -> "joined the group";
            case REQUESTED -> "asked for a new epoch";
            case UNCLEAR -> pods > 1 ? "seem to have failed" : "seems to have failed";
        };
    }

    /** Returns "a", "a and b", "a, b and c", or "a, b and 4 more". */
    static String listed(List<String> names) {
        List<String> shown =
                names.size() > MAX_NAMES ? List.of(names.get(0), names.get(1), (names.size() - 2) + " more") : names;
        return shown.size() > 1
                ? String.join(", ", shown.subList(0, shown.size() - 1)) + " and " + shown.getLast()
                : String.join("", shown);
    }

    static FailureKind how(IncidentStatus incident) {
        return FailureKind.named(incident.how).orElse(FailureKind.UNCLEAR);
    }

    static List<String> pods(IncidentStatus incident) {
        return members(incident).map(member -> member.name).toList();
    }

    static List<String> nodes(IncidentStatus incident) {
        return members(incident)
                .map(member -> member.node)
                .filter(node -> node != null && !node.isEmpty())
                .distinct()
                .toList();
    }

    private static Stream<IncidentStatus.Member> members(IncidentStatus incident) {
        return Stream.ofNullable(incident.members).flatMap(List::stream);
    }
}
