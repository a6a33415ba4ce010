package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.UnreadyMark;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.MarkSituation.Witness;
import dev.fusebox.operator.rules.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Follows one pod that has, or may get, an {@link UnreadyMark}: what the operator has heard of it, how the last request
 * ended, and what users were told. The mark itself is stored in the pod, so a new leader can do without this memory. Not
 * thread-safe; time is an argument.
 */
final class MarkedPod {
    /** An obstacle must last this long to cause an event. */
    private static final int SETTLED_SECONDS = 5;

    /** When the pod was first seen to fail. */
    final long sinceNanos;

    /** The group that gets the events. */
    GroupSpec spec;

    /** Why Fusebox keeps the pod out, or is about to. It stays while a live kubelet has undone the mark. */
    Optional<UnreadyMark.Cause> claim = Optional.empty();

    /** Whether the worker has confirmed that claim. */
    boolean confirmed;

    private final Since blocked = new Since();
    private final Set<Reason> announced = new HashSet<>();
    private Optional<MarkTask> running = Optional.empty();
    private Retry listens = new Retry();
    private Retry writes = new Retry();
    private long askedNanos;

    /** The last finished listen; the agent's messages count against it from {@link #listenedNanos} on. */
    private Witness witness = Witness.NOT_ASKED;

    private long listenedNanos;
    private Optional<Reason> byWorker = Optional.empty();

    /** The other pods that were out at the last request. */
    private Set<String> out = Set.of();

    private boolean marked;

    /** When the pod left its Services; empty once users know that it is back. */
    private Optional<Instant> leftAt;

    /** Whether users know that the pod has left. */
    private boolean told;

    private boolean dryRunReported;

    MarkedPod(GroupSpec spec, PodFact pod, long nowNanos) {
        this.spec = spec;
        this.sinceNanos = nowNanos;
        this.marked = pod.mark().isPresent();
        this.told = marked;
        this.leftAt = pod.mark().map(UnreadyMark::since);
    }

    boolean isBusy() {
        return running.isPresent();
    }

    /** Returns whether Fusebox has marked the pod, and renews that mark. */
    boolean isHeldOut() {
        return confirmed && !dryRunReported;
    }

    /** Returns whether there is anything left to do or to tell once the pod is no suspect any more. */
    boolean isOpen() {
        return isBusy() || leftAt.isPresent();
    }

    /** Returns what the operator has heard of the pod. Any message of its agent since the question is an answer. */
    Witness witness(Optional<Long> lastMessageNanos) {
        boolean spoke = lastMessageNanos.filter(at -> at - listenedNanos >= 0).isPresent();
        return witness != Witness.NOT_ASKED && spoke ? Witness.ANSWERED : witness;
    }

    /** Forgets the last listen, so that a pod that falls silent again is asked at once. */
    void forgetWitness() {
        witness = Witness.NOT_ASKED;
        listens = new Retry();
    }

    boolean mayListen(long nowNanos) {
        return !isBusy() && listens.isDue(nowNanos);
    }

    /** Notes the pod's present state. When the mark has come or gone, as by the kubelet, the next request is due at once. */
    void observe(PodFact pod) {
        if (marked != pod.mark().isPresent()) {
            marked = !marked;
            writes = new Retry();
        }
        leftAt = leftAt.or(() -> pod.mark().map(UnreadyMark::since));
    }

    /**
     * Returns whether the mark is missing, or must be judged again. When its cause has changed, or other pods have left or
     * returned, the pod may have to stay as a last endpoint.
     */
    boolean needsTakeOut(UnreadyMark.Cause cause, Set<String> othersOut, long nowNanos) {
        if (claim.orElse(cause) != cause || !othersOut.equals(out)) {
            return !isBusy();
        }
        return !isBusy() && !(confirmed && (marked || dryRunReported)) && writes.isDue(nowNanos);
    }

    boolean mayPutBack(long nowNanos) {
        return !isBusy() && writes.isDue(nowNanos);
    }

    void release() {
        claim = Optional.empty();
        confirmed = false;
    }

    MarkTask begin(MarkTask task, long nowNanos) {
        running = Optional.of(task);
        if (task instanceof MarkTask.TakeOut takeOut) {
            claim = Optional.of(takeOut.cause());
            out = takeOut.out();
        }
        askedNanos = nowNanos;
        return task;
    }

    /** Records how the running task has ended, and returns the event about it. */
    Optional<HealthEvent> ended(MarkTask task, MarkResult result, Moment now) {
        running = Optional.empty();
        byWorker = Optional.ofNullable(
                switch (result) {
                    case LAST_ENDPOINT -> Reason.LAST_ENDPOINT;
                    case NEEDED_BY_BUDGET -> Reason.PDB_BLOCKED;
                    case FORBIDDEN -> Reason.RIGHTS_MISSING;
                    case NOT_ADMITTED -> Reason.ADMISSION_REFUSED;
                    case DONE, ANSWERED, SILENT, INCONCLUSIVE, NO_SERVICE, NOT_FRESH -> null;
                });
        if (task instanceof MarkTask.Listen) {
            listened(result, now.nanos());
            return Optional.empty();
        }
        // When the watch has shown the change before this result, the kubelet's next undoing resets the back-off.
        writes.attempted(now.nanos());
        return task instanceof MarkTask.TakeOut takeOut ? tookOut(takeOut, result, now) : Optional.empty();
    }

    private void listened(MarkResult result, long nowNanos) {
        listens.attempted(nowNanos);
        listenedNanos = askedNanos;
        witness = switch (result) {
            case ANSWERED -> Witness.ANSWERED;
            case SILENT -> Witness.SILENT;
            case INCONCLUSIVE -> Witness.INCONCLUSIVE;
            case DONE, NO_SERVICE, LAST_ENDPOINT, NEEDED_BY_BUDGET, NOT_FRESH, FORBIDDEN, NOT_ADMITTED ->
                Witness.NOT_ASKED;
        };
    }

    private Optional<HealthEvent> tookOut(MarkTask.TakeOut task, MarkResult result, Moment now) {
        if (result != MarkResult.DONE) {
            // After a failed request the mark may still be there, and so still counts against the cap.
            confirmed = false;
            claim = claim.filter(_ -> result == MarkResult.NOT_FRESH);
            return Optional.empty();
        }
        confirmed = claim.isPresent();
        boolean first = task.dryRun() ? !dryRunReported : !told;
        dryRunReported = task.dryRun();
        if (task.dryRun()) {
            return Optional.<HealthEvent>of(new HealthEvent.DryRun(action(task.pod())))
                    .filter(_ -> first);
        }
        told = true;
        leftAt = leftAt.or(() -> Optional.of(now.wall()));
        return Optional.<HealthEvent>of(new HealthEvent.LeftServices(
                        action(task.pod()), task.cause().why()))
                .filter(_ -> first);
    }

    /** Returns the event about the pod's return, once it serves again and no further mark is planned. */
    Optional<HealthEvent> returned(PodFact pod, Moment now) {
        if (marked || claim.isPresent() || isBusy() || !pod.isReadyByItself()) {
            return Optional.empty();
        }
        Optional<HealthEvent> event = leftAt.map(at -> new HealthEvent.BackInServices(
                action(pod), Math.max(0, Duration.between(at, now.wall()).toSeconds())));
        leftAt = Optional.empty();
        told = false;
        return event;
    }

    /** Returns an event if an obstacle that a user can remove, or should know of, has lasted and is new. */
    Optional<HealthEvent> obstacle(PodFact pod, Optional<Reason> byRules, long nowNanos) {
        Optional<Reason> shown = byRules.filter(
                        Set.of(Reason.NO_SECOND_WITNESS, Reason.TOO_MANY_MARKS, Reason.ROLLOUT_WOULD_DELETE)::contains)
                .or(() -> byWorker)
                .filter(_ -> !marked && pod.isReadyByItself());
        blocked.update(shown.isPresent(), nowNanos);
        return shown.filter(reason -> blocked.hasLasted(SETTLED_SECONDS, nowNanos) && announced.add(reason))
                .map(reason -> new HealthEvent.ActionSkipped(action(pod), reason.text(), reason.message()));
    }

    private static Action action(PodFact pod) {
        return new Action(Action.Kind.MARK_UNREADY, pod.name(), pod.uid(), pod.node());
    }
}
