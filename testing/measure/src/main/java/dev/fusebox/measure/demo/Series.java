package dev.fusebox.measure.demo;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.ClusterLock;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.FaultInjector;
import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.cluster.HostClock;
import dev.fusebox.harness.cluster.NodeFaultInjector;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.cluster.PodFaultInjector;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Progress;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.MemberView;
import dev.fusebox.harness.trial.Observation;
import dev.fusebox.harness.trial.Outcome;
import dev.fusebox.harness.trial.Timeline;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The demo itself: brings everything up, runs each fault of the plan as often as asked, prints, and cleans up. */
final class Series {
    private static final Duration INTACT_TIMEOUT = Duration.ofSeconds(120);
    /** The maximum lifetime of the busy pods, in case the demo is killed. */
    private static final Duration MAX_BUSY = Duration.ofHours(1);
    /** One heartbeat interval: a fault may come at any phase of it. */
    private static final int PHASE_MILLIS = 200;

    private final Plan plan;
    private final EmbeddedCluster cluster;
    private final Progress progress;
    private final Random phases;

    Series(Plan plan, EmbeddedCluster cluster, Progress progress) {
        this.plan = plan;
        this.cluster = cluster;
        this.progress = progress;
        this.phases = new Random(plan.seed());
    }

    /** Returns whether every survivor of every run was notified exactly once. */
    boolean run(PrintStream out) {
        if (plan.context().isPresent()) {
            try (ClusterAccess access =
                    ClusterAccess.ofContext(plan.root(), plan.context().get())) {
                return runOn(access, out);
            }
        }
        try (ClusterLock lock = ClusterLock.take();
                ClusterAccess access = ClusterAccess.prepared(plan.root(), cluster, plan.nodes(), progress)) {
            // Pods left by an earlier demo run old images under the same tag.
            progress.step("removing what an earlier demo kept");
            new SampleWorkload(access.client(), plan.root(), SampleWorkload.NAMESPACE).delete();
            access.stopOperators();
            return runOn(access, out);
        }
    }

    private boolean runOn(ClusterAccess access, PrintStream out) {
        SampleWorkload workload = new SampleWorkload(access.client(), plan.root(), SampleWorkload.NAMESPACE);
        try {
            if (plan.context().isPresent() && access.hasOperator()) {
                progress.step("Fusebox is installed already, and stays as it is");
            } else {
                progress.step("installing the chart");
                access.chart().install();
            }
            progress.step("applying the sample with " + plan.members() + " members and its FailureGroup");
            workload.apply(plan.members(), plan.context().isPresent() ? PodFaultInjector::allow : item -> {});
            try (GroupWatch watch = new GroupWatch(access.client(), SampleWorkload.NAMESPACE, SampleWorkload.NAME)) {
                GroupState intact = watch.await("whole", state -> state.isIntact(plan.members()), INTACT_TIMEOUT);
                progress.step("FuseIntact: epoch " + intact.epoch() + ", " + intact.healthy() + " members healthy");
                if (plan.faults().equals(List.of(FaultKind.NONE))) {
                    return tryOut(out);
                }
                if (plan.neighbours() == 0) {
                    return breakAll(access, workload, watch, out);
                }
                NoisyNeighbours.load(plan.root(), cluster);
                progress.step("starting " + plan.neighbours() + " busy neighbours");
                try (NoisyNeighbours busy = NoisyNeighbours.start(access.client(), plan.neighbours(), MAX_BUSY)) {
                    return breakAll(access, workload, watch, out);
                }
            }
        } finally {
            cleanUp(workload);
        }
    }

    private boolean tryOut(PrintStream out) {
        if (plan.context().isEmpty()) {
            out.println("try it: eval \"$(./fusebox cluster env)\"");
        }
        out.println("        kubectl -n fusebox-demo get fgrp -w");
        out.println("        kubectl -n fusebox-demo logs -l app=trainer -c app -f --prefix --max-log-requests="
                + plan.members());
        out.println("demo: the group is whole; nothing was broken");
        return true;
    }

    private boolean breakAll(ClusterAccess access, SampleWorkload workload, GroupWatch watch, PrintStream out) {
        Optional<HostClock> clock = plan.context().map(ofContext -> HostClock.now());
        FaultInjector faults = clock.<FaultInjector>map(hosts -> new PodFaultInjector(access, hosts))
                .orElseGet(() -> new NodeFaultInjector(cluster));
        Trial trial = new Trial(faults, workload, new MemberView(access.client(), workload.namespace(), clock), watch);
        List<Outcome> outcomes = new ArrayList<>();
        try {
            int turn = 0;
            for (FaultKind fault : plan.faults()) {
                for (int run = 1; run <= plan.runs(); run++) {
                    outcomes.add(one(trial, fault, run, turn++, access.operatorNode(), watch, out));
                    plan.csv().ifPresent(file -> Samples.write(file, outcomes));
                }
            }
        } finally {
            // Print the table for an aborted series too, so that hours of runs are not lost.
            if (plan.isSeries()) {
                out.print(new Table(outcomes, plan.neighbours() > 0).text());
            }
        }
        if (!plan.isSeries()) {
            out.println(outcomes.getLast().line());
        }
        return outcomes.stream().allMatch(Outcome::allNotifiedOnce);
    }

    private Outcome one(
            Trial trial, FaultKind fault, int run, int turn, String sparedNode, GroupWatch watch, PrintStream out) {
        TrialSetup setup = trial.prepare(fault, plan.members(), turn, sparedNode);
        Pause.sleep(Duration.ofMillis(phases.nextInt(PHASE_MILLIS)));
        FaultTime injected = trial.inject(setup);
        try {
            trial.hold(injected);
        } finally {
            trial.heal(setup);
        }
        Observation seen = trial.collect(setup, injected, run);
        Observation complete = seen;
        try {
            complete = trial.restore(setup, injected, seen);
        } finally {
            show(trial, setup, injected, complete, watch, out);
        }
        return complete.outcome();
    }

    private void show(
            Trial trial, TrialSetup setup, FaultTime injected, Observation seen, GroupWatch watch, PrintStream out) {
        Outcome outcome = seen.outcome();
        if (plan.isSeries()) {
            progress.step("run " + outcome.run() + " of " + plan.runs() + ", "
                    + setup.fault().word() + " " + setup.victimName() + ": " + outcome.line()
                    + (outcome.hadOwnStall() ? " (an agent stalled)" : ""));
        } else {
            out.print(timeline(trial, setup, injected, seen, watch));
        }
    }

    private static String timeline(
            Trial trial, TrialSetup setup, FaultTime injected, Observation complete, GroupWatch watch) {
        Timeline timeline = new Timeline(injected.atNanos());
        timeline.add(
                injected.atNanos(),
                "fault: " + setup.fault().word() + " " + setup.victimName() + " (epoch " + setup.epoch() + ")");
        timeline.addNotices(complete.logs(), watch.name(), setup.epoch());
        watch.states().stream()
                .filter(state -> state.showsBurnOf(setup.epoch()))
                .findFirst()
                .ifPresent(state -> timeline.add(
                        state.arrivedNanos(),
                        "status: FuseIntact "
                                + state.condition(GroupState.FUSE_INTACT).status() + ", "
                                + state.condition(GroupState.FUSE_INTACT).reason()));
        trial.reformed(setup)
                .ifPresent(
                        state -> timeline.add(state.arrivedNanos(), "status: epoch " + state.epoch() + " is intact"));
        return timeline.text();
    }

    private void cleanUp(SampleWorkload workload) {
        boolean kept = plan.keep() || plan.faults().equals(List.of(FaultKind.NONE));
        if (!kept) {
            progress.step("removing the sample (--keep leaves it)");
            workload.delete();
        }
    }
}
