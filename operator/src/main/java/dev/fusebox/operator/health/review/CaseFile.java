package dev.fusebox.operator.health.review;

import dev.fusebox.operator.health.DecisionEvents;
import dev.fusebox.operator.health.HealthEvent;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.judgement.Breaker;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.Storm;
import dev.fusebox.operator.health.judgement.Target;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What is remembered of one group's cases: what holds actions back, and what was decided, tried, told and done. It goes with the group. Not
 * thread-safe; time is an argument.
 */
public final class CaseFile {
    private static final int MOST_DONE = 10;

    final Breaker breaker = new Breaker();
    final Storm storm = new Storm();
    private List<Decision> newest = List.of();
    private final SettledDecisions settled = new SettledDecisions();
    private final DecisionEvents announcements = new DecisionEvents();
    private final Map<Subject, Attempt> attempts = new HashMap<>();
    private final Map<String, Long> refusedNanos = new HashMap<>();
    private final Deque<RemediationView.Done> done = new ArrayDeque<>();

    /** Dry runs that all rules allowed. They are not repeated while their decision stays the same. */
    private final Set<Subject> dryRuns = new HashSet<>();

    private record Subject(Target target, String caseUid) {}

    /** An id stands until it is known how its action ended: what is paid for and obeyed under it costs and counts once. */
    private record Attempt(String id, long notBeforeNanos) {}

    /** Returns whether there is no decision to forget, and no breaker or storm that time could end. */
    boolean isIdle() {
        return newest.isEmpty() && !storm.active() && breaker.standing().state() == Breaker.State.CLOSED;
    }

    /** All its cases were judged just now. */
    void judged(List<Decision> decisions) {
        newest = decisions;
        dryRuns.retainAll(decisions.stream()
                .filter(d -> d.dryRun() && d.worthTrying())
                .map(d -> new Subject(d.action().target(), d.caseUid()))
                .toList());
    }

    /** Forgets all cases but these, which are open; gives what people have not been told of them yet. */
    public List<HealthEvent> news(Set<String> open, long nowNanos) {
        settled.retain(open);
        announcements.retain(open);
        attempts.keySet().removeIf(subject -> !open.contains(subject.caseUid()));
        refusedNanos.keySet().retainAll(open);
        return announcements.of(settled.look(newest, nowNanos));
    }

    /** The newest decisions about its open cases. */
    public List<Decision> newest() {
        return newest;
    }

    /** A case was judged right before something would be done. */
    public void decided(Target target, Decision decision, long nowNanos) {
        settled.put(target, decision, nowNanos);
        if (decision.dryRun() && decision.allowed()) {
            dryRuns.add(new Subject(target, decision.caseUid()));
        }
    }

    /** What people see about the node and the pod of a case. */
    public List<Decision> shown(String caseUid) {
        return settled.of(caseUid);
    }

    /** Whether what people see about the pod of that case has stood long enough to be told. */
    public boolean told(String caseUid, long nowNanos) {
        return settled.told(caseUid, nowNanos);
    }

    /** The id under which an action on it may be tried now; empty if that has to wait. */
    public Optional<String> attempt(Target target, String caseUid, Supplier<String> ids, long nowNanos) {
        Subject subject = new Subject(target, caseUid);
        Attempt known = attempts.get(subject);
        if (dryRuns.contains(subject) || (known != null && nowNanos - known.notBeforeNanos() < 0)) {
            return Optional.empty();
        }
        String id = known == null || known.id().isEmpty() ? ids.get() : known.id();
        attempts.put(subject, new Attempt(id, nowNanos));
        return Optional.of(id);
    }

    /** The id of an attempt of which it is not known how it ended; else empty. */
    String unanswered(Target target, String caseUid) {
        Attempt known = attempts.get(new Subject(target, caseUid));
        return known == null ? "" : known.id();
    }

    /** Whether an action on that pod was tried. */
    public boolean attempted(String podUid) {
        return attempts.containsKey(new Subject(Target.POD, podUid));
    }

    /**
     * An attempt ended.
     *
     * @param known whether it is known how
     */
    public void tried(Target target, String caseUid, boolean known, long notBeforeNanos) {
        attempts.computeIfPresent(
                new Subject(target, caseUid), (subject, a) -> new Attempt(known ? "" : a.id(), notBeforeNanos));
    }

    /** A PodDisruptionBudget refused the eviction of that pod. */
    public void refused(String caseUid, long nowNanos) {
        refusedNanos.put(caseUid, nowNanos);
    }

    /** Pod UIDs of cases whose eviction was refused. */
    public Set<String> refused() {
        return Set.copyOf(refusedNanos.keySet());
    }

    OptionalLong refusedAgeNanos(String caseUid, long nowNanos) {
        Long at = refusedNanos.get(caseUid);
        return at == null ? OptionalLong.empty() : OptionalLong.of(nowNanos - at);
    }

    /** An action ended, whatever it came to. */
    public void done(RemediationView.Done action) {
        done.addFirst(action);
        while (done.size() > MOST_DONE) {
            done.removeLast();
        }
    }

    /** Actions that ended, newest first. */
    public List<RemediationView.Done> done() {
        return List.copyOf(done);
    }
}
