package dev.fusebox.core.member;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Optional;

/**
 * What a member sees of one group at first hand. Unlike a {@link GroupView}, it is cheap in a large group.
 *
 * @param subjects the members that this one observes
 * @param activity that of this member's application; present if the fuse is intact and there is something to judge by
 */
public record ObserverView(
        Roster roster, FuseState fuse, List<Subject> subjects, Progress progress, Optional<Activity> activity) {
    public ObserverView {
        subjects = List.copyOf(subjects);
    }

    /** One observed member. */
    public record Subject(GroupView.MemberView view, Contact contact) {}
}
