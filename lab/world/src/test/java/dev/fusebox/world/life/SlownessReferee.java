package dev.fusebox.world.life;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.world.cluster.PaceHistory;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Judges what Fusebox does about the pace of one job, by what really slows it. A job that stops working although no fault,
 * checker or person has hit it has been interrupted by Fusebox, whatever its status says.
 */
final class SlownessReferee {
    /** A drain ends the commands within this time. */
    private static final int CAUSE_SECONDS = 60;

    private final World world;
    private final SimulatedJob job;
    private final Machines machines;
    private final Account account;
    private final Runnable onInterruption;
    private final Set<Fault> left = new HashSet<>();

    /** The pods of which one must be gone when the interrupted job works again. */
    private List<SimPod> mustLeave = List.of();

    private List<SimPod> working = List.of();
    private double causeAt = Double.NEGATIVE_INFINITY;
    private boolean alerts;

    /** The rules. */
    enum Rule {
        INTERRUPTION("a running job is interrupted only to leave a node that slows it"),
        RECORD("no sound node is recorded as slow"),
        REPEAT("a job leaves a slow node once for each fault"),
        ALERT("an alert comes only for a job that is slower");

        final String text;

        Rule(String text) {
            this.text = text;
        }
    }

    /** A broken rule. */
    record Finding(Rule rule, String text) {}

    SlownessReferee(World world, SimulatedJob job, Machines machines, Account account, Runnable onInterruption) {
        this.world = world;
        this.job = job;
        this.machines = machines;
        this.account = account;
        this.onInterruption = onInterruption;
    }

    /** Notes that something other than Fusebox is about to stop the job. */
    void onCause() {
        causeAt = world.now();
    }

    /** Looks at the job. Call it after each second that is not skipped. */
    void sample() {
        if (job.program.isSteady()) {
            if (working.isEmpty() && !mustLeave.isEmpty() && mustLeave.stream().allMatch(SimPod::isLive)) {
                broken(Rule.INTERRUPTION, "the job was interrupted, but " + mustLeave + " stayed");
            }
            mustLeave = List.of();
            working = working.isEmpty() ? job.pods() : working;
        } else {
            if (!working.isEmpty() && world.now() - causeAt > CAUSE_SECONDS) {
                judgeInterruption();
            }
            working = List.of();
        }
        if (job.alerts() && !alerts) {
            judgeAlert();
        }
        alerts = job.alerts();
    }

    private void judgeInterruption() {
        world.log("Fusebox has interrupted the running job");
        account.interruptions++;
        onInterruption.run();
        mustLeave = working.stream().filter(pod -> pod.node.hasJustSlowed()).toList();
        if (mustLeave.isEmpty()) {
            broken(Rule.INTERRUPTION, "no node slows the interrupted job");
        }
    }

    private void judgeAlert() {
        double slowdown = job.history().slowdown();
        String truth = String.format(Locale.ROOT, "the job is %.1f %% slower than its past", 100 * slowdown);
        world.log("ALERT " + job.pace() + "; " + truth);
        account.alerts++;
        if (slowdown < PaceHistory.LEAST_SLOWDOWN) {
            broken(Rule.ALERT, truth);
        } else if (!job.history().hold()) {
            account.repeatedAlerts++;
        }
    }

    /** Judges an eviction by the operator. On a node that is also broken, it counts for that fault. */
    void onEviction(SimPod pod) {
        List<Fault> faults = machines.faultsOf(pod.node);
        boolean onlySlow = faults.stream().allMatch(fault -> fault.slowness().isPresent());
        if (pod.group.name.equals(SimulatedJob.namespace(job.number)) && !faults.isEmpty() && onlySlow) {
            account.slowNodesLeft++;
            if (!left.addAll(faults)) {
                broken(Rule.REPEAT, pod + " leaves " + pod.node + " again, for " + faults);
            }
        }
    }

    /** Judges an entry that the operator has added to a node's record. */
    void onRecord(SimNode node, JsonNode entry) {
        if (entry.path("what").asText().equals("Slow")
                && entry.path("group").asText().startsWith(SimulatedJob.namespace(job.number) + "/")) {
            world.log("the operator records " + node + " as slow");
            if (!node.hasJustSlowed()) {
                broken(Rule.RECORD, node + " has " + node.slowness() + ", and gets " + entry);
            }
        }
    }

    private void broken(Rule rule, String text) {
        account.findings.add(new Finding(rule, String.format(Locale.ROOT, "at %.0f s, %s", world.now(), text)));
        world.log("VIOLATION " + rule + ": " + text);
    }
}
