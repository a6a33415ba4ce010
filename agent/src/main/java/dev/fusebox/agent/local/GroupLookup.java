package dev.fusebox.agent.local;

import dev.fusebox.core.member.GroupView;
import java.util.List;

/** The result of resolving a group name from a request: the full name, or its last segment if that is unique. */
sealed interface GroupLookup {
    /** Exactly one group matches. */
    record Found(GroupView view) implements GroupLookup {}

    /** No group matches. */
    record Unknown(String name, List<String> known) implements GroupLookup {
        String reason() {
            return "no group \"" + name + "\": this pod is in "
                    + (known.isEmpty() ? "no group; check that a FailureGroup selects it" : String.join(", ", known));
        }
    }

    /** Several groups match. */
    record Ambiguous(String name) implements GroupLookup {
        String reason() {
            return "several groups are called \"" + name + "\": use the full name, URL-encoded";
        }
    }

    /** Resolves the name among these groups. White space around it does not count. */
    static GroupLookup of(String given, List<GroupView> all) {
        String name = given.strip();
        for (GroupView view : all) {
            if (view.groupEpoch().group().equals(name)) {
                return new Found(view);
            }
        }
        List<GroupView> ending = all.stream()
                .filter(view -> view.groupEpoch().group().endsWith("/" + name))
                .toList();
        return switch (ending.size()) {
            case 0 ->
                new Unknown(
                        name,
                        all.stream().map(view -> view.groupEpoch().group()).toList());
            case 1 -> new Found(ending.get(0));
            default -> new Ambiguous(name);
        };
    }
}
