package dev.fusebox.world.service.referee;

import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.service.model.Service;
import java.util.Optional;

/** What the referees know about Fusebox itself: since when an operator leads, and how many repairs it has made. */
final class Situation {
    private final Service service;
    private Optional<Replica> leader = Optional.empty();
    private int leadingSeconds;
    private int podRepairs;
    private int nodeRepairs;
    private double repairedAt = Double.NEGATIVE_INFINITY;

    Situation(Service service) {
        this.service = service;
    }

    /** Is called once per second. */
    void sample() {
        Optional<Replica> now = service.world.operators.leader();
        leadingSeconds = now.isPresent() && now.equals(leader) ? leadingSeconds + 1 : 0;
        leader = now;
        int cordons = (int) service.world.referee.actions().stream()
                .filter(action -> action.startsWith("held"))
                .count();
        if (cordons > nodeRepairs) {
            nodeRepairs = cordons;
            repairedAt = service.now();
        }
    }

    void onPodRepair() {
        podRepairs++;
        repairedAt = service.now();
    }

    /** Returns for how long the present leader has led; 0 if no operator leads. */
    int leadingSeconds() {
        return leadingSeconds;
    }

    int repairs() {
        return podRepairs + nodeRepairs;
    }

    double secondsSinceRepair() {
        return service.now() - repairedAt;
    }

    /** A run is shorter than the window of maxActions, and never resumes the group. */
    boolean hasSpentActions() {
        return repairs() >= Waits.MAX_ACTIONS;
    }
}
