package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.World;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every request of every kind of action meets every {@link RequestFault}. Each time there is exactly one effect. */
class CrashPointsTest {
    enum Kind {
        RESTART(Scenario.RESTART),
        EVICT(Scenario.EVICT),
        DELETE("'podAction':'Delete'"),
        CORDON(Scenario.CORDON),
        TAINT("'podAction':'None','nodeAction':'Taint'"),
        TEMPLATE(Scenario.FENCE);

        private final String remediation;

        Kind(String remediation) {
            this.remediation = remediation;
        }

        /** Returns a world in which the failure has just happened. */
        World failed() {
            World world = new World(1, 4);
            SimGroup group = world.addGroup("job", 3, remediation);
            group.restartsInPlace = this == RESTART;
            group.tolerationSeconds = Integer.MAX_VALUE;
            world.run(30);
            world.operators.requests.clear();
            if (this == RESTART) {
                group.pod(0).setUnhealthy(true);
            } else {
                group.pod(0).node.powerOff();
            }
            return world;
        }

        /** Returns the number of requests until the effect. */
        int requests() {
            try (World world = failed()) {
                assertThat(world.runUntil(() -> !world.referee.actions().isEmpty(), 60))
                        .as(world::timeline)
                        .isTrue();
                return world.operators.requests.size();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void repairTakesEffectExactlyOnceWhicheverApiRequestMeetsAFault(Kind kind) {
        Set<RequestFault> faults = EnumSet.complementOf(EnumSet.of(RequestFault.NONE));
        int requests = kind.requests();
        IntStream.rangeClosed(1, requests)
                .parallel()
                .forEach(request -> faults.forEach(fault -> check(kind, request, fault)));
        System.out.println(kind + ": " + requests + " requests x " + faults.size() + " faults");
    }

    private static void check(Kind kind, int request, RequestFault fault) {
        try (World world = kind.failed()) {
            world.operators.requestFaults =
                    () -> world.operators.requests.size() == request ? fault : RequestFault.NONE;
            world.runUntil(() -> !world.referee.actions().isEmpty(), 360);
            // Nothing more should happen, so a tick per second will do.
            world.operators.busy = true;
            // By then a paused replica has woken, and a new leader is past its warm-up and minIntervalSeconds.
            world.run(140);
            assertThat(world.timeline()).contains(fault.name());
            assertThat(world.referee.actions()).as(world::timeline).hasSize(1);
            assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
        }
    }

    /** Only the record of the action comes between the last read of the spec and the effect. */
    @ParameterizedTest
    @EnumSource(names = {"RESTART", "EVICT", "CORDON"})
    void switchToObserveModeDuringARepairsRequestsStopsTheRepair(Kind kind) {
        IntStream.rangeClosed(1, kind.requests() - 2).forEach(request -> {
            try (World world = kind.failed()) {
                world.operators.requestFaults = () -> {
                    if (world.operators.requests.size() == request) {
                        world.operators.groupsDelayed = true;
                        world.groups.getFirst().editRemediation("'mode':'Observe'");
                    }
                    return RequestFault.NONE;
                };
                world.run(80);
                assertThat(world.referee.actions()).as(world::timeline).isEmpty();
            }
        });
    }

    @Test
    void oldLeadersRepairTimesOutBeforeTheNewLeadersWarmUpEnds() {
        // No action has more than three requests after its record, each of at most five seconds.
        assertThat(RepairWorker.PLAN_SECONDS + 3 * 5).isLessThan(Limits.WARM_UP_SECONDS);
    }
}
