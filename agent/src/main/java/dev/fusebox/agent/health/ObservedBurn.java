package dev.fusebox.agent.health;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.Contact;
import dev.fusebox.core.member.Notice;
import java.util.Optional;

/**
 * A burn as this agent saw it.
 *
 * @param atNanos monotonic time of the notification
 * @param lastStep the application's last step before it
 */
record ObservedBurn(Notice.FuseBurnt notice, long atNanos, Optional<EpochSteps.Step> lastStep) {
    /** Returns how the member failed, in the words of an incident's {@code how}. The operator has more evidence. */
    String how() {
        BurnCause cause = notice.cause();
        if (cause.kind() == BurnCause.Kind.SIGNAL) {
            return cause.trigger() == Trigger.HANG ? "Hung" : "Requested";
        }
        return cause.verdict().map(this::byVerdict).orElse("Unclear");
    }

    private String byVerdict(VerdictKind verdict) {
        return switch (verdict) {
            case UNREACHABLE -> notice.contact().map(ObservedBurn::byContact).orElse("Unreachable");
            case APPLICATION_FAILED -> notice.cause().trigger() == Trigger.PROCESS_ENDED ? "Crashed" : "Unhealthy";
            case ISOLATED -> "CutOff";
            case LINK_DEGRADED -> "LinkBroken";
            case LEFT -> "Left";
            case REPORTED -> "Unclear";
        };
    }

    private static String byContact(Contact contact) {
        return switch (contact.link()) {
            case REFUSED -> "Killed";
            case UNRESPONSIVE -> "Frozen";
            case SILENT -> "Silent";
            case DIRECT, INDIRECT -> "Unreachable";
        };
    }
}
