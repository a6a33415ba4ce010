package dev.fusebox.core.member.group;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.Set;

/** What was last published about one suspected member, so that each change is published once. Not thread-safe. */
final class SuspicionNotices {
    /** When the subject was published as suspected; {@link Nanos#NEVER} if it is not. */
    private long suspectedNanos = Nanos.NEVER;

    private Set<MemberId> blindObservers = Set.of();

    /** Records whether the subject is suspected. Returns whether that is a change. */
    boolean updateSuspected(boolean suspected, long nowNanos) {
        boolean before = suspectedNanos != Nanos.NEVER;
        if (suspected == before) {
            return false;
        }
        suspectedNanos = suspected ? nowNanos : Nanos.NEVER;
        return true;
    }

    /** Returns for how long the subject has been suspected; 0 if it is not. */
    long suspectedForNanos(long nowNanos) {
        return Suspicion.elapsedNanos(suspectedNanos, nowNanos);
    }

    /** Records the observers that cannot reach the subject while others can. Returns whether they have changed. */
    boolean updateBlindObservers(Set<MemberId> observers) {
        boolean changed = !observers.equals(blindObservers);
        blindObservers = observers;
        return changed;
    }

    Set<MemberId> blindObservers() {
        return blindObservers;
    }
}
