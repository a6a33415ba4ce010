package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Endpoints;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Watches one service, and collects the rules that Fusebox breaks there. */
public final class ServiceReferee {
    private final Service service;
    private final Symptoms symptoms;
    private final Situation situation;
    private final RepairReferee repairs;
    private final MarkReferee marks;
    private final DeadlineReferee deadlines;
    private final ConditionsReferee conditions;
    private final List<Violation> violations = new ArrayList<>();

    /** Begins to watch. */
    public ServiceReferee(Service service) {
        this.service = service;
        StoredConditions stored = new StoredConditions(service.world);
        symptoms = new Symptoms(service);
        situation = new Situation(service);
        repairs = new RepairReferee(service, symptoms, situation, stored, this::violation);
        deadlines = new DeadlineReferee(service, symptoms, situation, stored, this::violation);
        conditions = new ConditionsReferee(service, symptoms, situation, stored, this::violation);
        marks = new MarkReferee(service, this::violation);
        service.onMark = marks::onMark;
        service.onRepair = this::onRepair;
        service.world.everySecond(this::sample);
    }

    /**
     * Returns the broken rules.
     *
     * @param twinHasQuorum whether the twin has its quorum in that second
     */
    public List<Violation> violations(IntPredicate twinHasQuorum) {
        return violations.stream()
                .filter(one -> one.rule() != Rule.COSTS_QUORUM || twinHasQuorum.test(one.second()))
                .toList();
    }

    /**
     * Compares each client's failed requests with those of the twin, which has run for as long.
     *
     * @param unmatched the requests to the Service of all members that failed by faults which the twin did not meet
     * @return whether the service has passed only because those requests do not count
     */
    public boolean compareRequests(Service twin, int unmatched) {
        boolean excused = false;
        for (int i = 0; i < service.endpoints.size(); i++) {
            Endpoints own = service.endpoints.get(i);
            int twins = twin.endpoints.get(i).failedRequests();
            int excess = own.failedRequests() - (twins + twins / 10 + 10);
            if (excess > (i == 0 ? unmatched : 0)) {
                violation(
                        Rule.FAILS_REQUESTS,
                        own.failedRequests() + " requests to " + own.name + " fail, and " + twins + " in the twin");
            } else {
                excused |= excess > 0;
            }
        }
        return excused;
    }

    /**
     * Compares the service's end with that of its twin.
     *
     * @param quorumSecondsGained how much longer the service has had its quorum
     */
    public void compareEnds(Service twin, int quorumSecondsGained) {
        if (quorumSecondsGained < -Waits.SLACK_SECONDS) {
            violation(Rule.LOSES_QUORUM_TIME, "the twin has had its quorum for " + -quorumSecondsGained + " s longer");
        }
        if (serving(service) < serving(twin)) {
            violation(Rule.STAYS_DOWN, serving(service) + " members serve, and " + serving(twin) + " in the twin");
        }
    }

    private static long serving(Service service) {
        return Math.min(
                service.wanted(),
                service.pods().stream().filter(ServicePod::serves).count());
    }

    /** Returns how often Fusebox has marked a pod, renewals included. */
    public int marks() {
        return marks.marks();
    }

    /** Returns how many pods and nodes Fusebox has repaired. */
    public int repairs() {
        return situation.repairs();
    }

    /** Returns how many repairs have cost a quorum, and were allowed because they had waited for ten minutes. */
    public int quorumsAfterLongestDelay() {
        return repairs.quorumsAfterLongestDelay();
    }

    /** Returns whether a member has hung during its start, and has had no repair in time. It must stall the group. */
    public boolean leftAHungStart() {
        return deadlines.leftAHungStart();
    }

    /** Returns whether a longer run could still reach a deadline. */
    public boolean isWaiting() {
        return deadlines.isWaiting();
    }

    private void sample() {
        symptoms.sample();
        situation.sample();
        marks.sample();
        repairs.sample();
        deadlines.sample();
        conditions.sample();
    }

    private void onRepair(ServicePod pod, String action) {
        repairs.onRepair(pod, action);
        situation.onPodRepair();
        deadlines.onRepair(pod);
    }

    /** Keeps each rule's first violation. It keeps all lost quorums, because the twin may excuse some. */
    private void violation(Rule rule, String detail) {
        if (rule == Rule.COSTS_QUORUM || violations.stream().noneMatch(earlier -> earlier.rule() == rule)) {
            violations.add(new Violation(rule, (int) service.now(), detail));
            service.world.log("VIOLATION " + rule + ": " + detail);
        }
    }
}
