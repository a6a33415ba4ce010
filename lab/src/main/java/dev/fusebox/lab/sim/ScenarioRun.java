package dev.fusebox.lab.sim;

import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.lab.sim.invariant.AccuracyInvariant;
import dev.fusebox.lab.sim.invariant.BoundedQueues;
import dev.fusebox.lab.sim.invariant.BurnIsFinal;
import dev.fusebox.lab.sim.invariant.CompletenessInvariant;
import dev.fusebox.lab.sim.invariant.ConvergenceInvariant;
import dev.fusebox.lab.sim.invariant.HangNamesPausedMember;
import dev.fusebox.lab.sim.invariant.MonotonicCounters;
import dev.fusebox.lab.sim.invariant.NoBurnWithoutCause;
import dev.fusebox.lab.sim.invariant.NotificationGuarantee;
import dev.fusebox.lab.sim.invariant.NotifiedAfterSuspension;
import dev.fusebox.lab.sim.invariant.NotifiedOnce;
import dev.fusebox.lab.sim.report.FaultTimes;
import dev.fusebox.lab.sim.report.RunReport;
import dev.fusebox.lab.sim.report.TrafficCount;
import dev.fusebox.lab.sim.report.VerdictCounts;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.NetworkSettings.Links;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import dev.fusebox.lab.sim.watch.Violation;
import dev.fusebox.lab.sim.world.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs one scenario with one seed, checks every invariant, and builds the report. */
public final class ScenarioRun {
    /**
     * Time allowed to recover: re-forming takes up to 2 s, an epoch that cannot form takes 10 s plus a pause of 4 s,
     * and an agent's back-off takes up to 30 s.
     */
    private static final long CONVERGENCE_NANOS = 30_000_000_000L;

    private static final long WITH_OPERATOR_DOWN_NANOS = 60_000_000_000L;

    private final Scenario scenario;
    private final long seed;
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final NotificationGuarantee guarantee;
    private final NotifiedOnce notifiedOnce = new NotifiedOnce();
    private final NoBurnWithoutCause caused;
    private final FaultTimes faultTimes;
    private final VerdictCounts verdictCounts;
    private final TrafficCount traffic;
    private final List<Invariant> invariants = new ArrayList<>();
    private final Simulation simulation;

    private ScenarioRun(Scenario scenario, long seed, List<RunListener> more) {
        this.scenario = scenario;
        this.seed = seed;
        this.truth = new GroundTruth(scenario.everyone());
        this.bounds = boundsOf(scenario);
        this.guarantee = new NotificationGuarantee(truth, bounds);
        this.caused = new NoBurnWithoutCause(truth, bounds);
        this.faultTimes = new FaultTimes(truth, scenario.fate());
        this.verdictCounts = new VerdictCounts(truth, bounds);
        this.traffic = new TrafficCount(scenario.everyone());
        boolean lossyPair = scenario.members() == 2
                && scenario.network().links() == Links.STREAM
                && scenario.network().loss() > 0;
        boolean operatorDown = scenario.faults().stream().anyMatch(f -> f.action() instanceof Fault.OperatorDown);
        invariants.add(guarantee);
        invariants.add(notifiedOnce);
        invariants.add(new NotifiedAfterSuspension(scenario.faults()));
        if (!lossyPair) {
            invariants.add(caused);
        }
        invariants.add(new BurnIsFinal());
        scenario.job().map(HangNamesPausedMember::new).ifPresent(invariants::add);
        invariants.add(new CompletenessInvariant(truth, bounds));
        invariants.add(new AccuracyInvariant(truth, bounds, lossyPair));
        invariants.add(new MonotonicCounters());
        invariants.add(new BoundedQueues(Simulation.MAX_WAITING));
        invariants.add(new ConvergenceInvariant(truth, operatorDown ? WITH_OPERATOR_DOWN_NANOS : CONVERGENCE_NANOS));
        List<RunListener> listeners = new ArrayList<>(more);
        listeners.addAll(List.of(faultTimes, verdictCounts, traffic));
        invariants.stream().map(RunListener.class::cast).forEach(listeners::add);
        if (lossyPair) {
            listeners.add(caused);
        }
        this.simulation = new Simulation(scenario, seed, truth, bounds, listeners);
    }

    /** Runs the scenario, with optional extra listeners, and returns the report. */
    public static RunReport of(Scenario scenario, long seed, RunListener... more) {
        ScenarioRun run = new ScenarioRun(scenario, seed, List.of(more));
        run.simulation.run();
        return run.report();
    }

    private static TimeBounds boundsOf(Scenario scenario) {
        TimeBounds bounds = new TimeBounds(scenario.detection());
        bounds.recordDelay(scenario.network().delayNanos() + scenario.network().jitterNanos());
        boolean partial = scenario.network().loss() > 0;
        for (Fault fault : scenario.faults()) {
            switch (fault.action()) {
                case Fault.Delay delay ->
                    bounds.recordDelay(delay.addNanos() + scenario.network().delayNanos());
                case Fault.Drop drop -> partial |= drop.probability() < 1;
                case Fault.Link link -> partial |= link.probability() < 1;
                default -> {}
            }
        }
        if (partial) {
            bounds.partialLoss();
        }
        return bounds;
    }

    private RunReport report() {
        List<String> violated = invariants.stream()
                .flatMap(i -> i.violations().stream())
                .sorted(Comparator.comparingLong(Violation::atNanos))
                .map(Violation::toString)
                .toList();
        return new RunReport(
                seed,
                simulation.hash(),
                simulation.eventCount(),
                faultTimes.reports(),
                verdictCounts.verdicts(),
                new RunReport.Burns(
                        guarantee.expected(),
                        guarantee.notified(),
                        guarantee.liveNotTold(),
                        notifiedOnce.violations().size(),
                        caused.violations().size()),
                verdictCounts.flaps(),
                verdictCounts.cuts(),
                verdictCounts.links(),
                traffic.traffic(),
                outcome(),
                violated);
    }

    private RunReport.Final outcome() {
        Set<Integer> roster = simulation.roster().stream()
                .flatMap(r -> r.members().stream())
                .map(RosterMember::id)
                .map(MemberNames::number)
                .collect(Collectors.toSet());
        List<String> removed = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        for (int member = 0; member < truth.members(); member++) {
            boolean live = truth.live(member);
            if (live && !roster.contains(member) && !truth.faulty(member, scenario.durationNanos(), 0)) {
                removed.add(MemberNames.name(member));
            }
            if (!live && roster.contains(member)) {
                kept.add(MemberNames.name(member));
            }
        }
        return new RunReport.Final(removed, kept);
    }
}
