package dev.fusebox.load;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.cluster.Certificates;
import dev.fusebox.load.cluster.ControlPlane;
import dev.fusebox.load.cluster.Kubelets;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.OperatorReplica;
import dev.fusebox.load.cluster.Operators;
import dev.fusebox.load.cluster.Population;
import dev.fusebox.load.cluster.Service;
import dev.fusebox.load.cluster.Strangers;
import dev.fusebox.load.measure.Bound;
import dev.fusebox.load.measure.JobChurn;
import dev.fusebox.load.measure.Latency;
import dev.fusebox.load.measure.Lines;
import dev.fusebox.load.measure.NodeLoss;
import dev.fusebox.load.measure.RollingUpdate;
import dev.fusebox.load.measure.StatusWatch;
import dev.fusebox.load.measure.StatusWrites;
import dev.fusebox.load.measure.Steady;
import dev.fusebox.load.measure.Takeover;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.InsecureChannelCredentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One run of the load test: set-up, measurements and clean-up. */
final class Run {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration INTACT_LIMIT = Duration.ofSeconds(300);

    /** At most a hundred agents start per second, as in a cluster of many nodes. */
    private static final Duration START_GAP = Duration.ofMillis(10);

    private final Plan plan;
    private final Lines lines;

    /**
     * The parameters of a run.
     *
     * @param root the checkout
     * @param operator the checkout whose operator runs
     * @param settle the time from the last group becoming intact to the measurement
     * @param steady how long the idle operator is measured
     * @param unrelatedPods the number of pods that no group selects
     * @param unrelatedChanges the changes of such pods per second, while the idle operator is measured
     * @param memberLosses how often one member is lost
     * @param zoneLosses how often a third of the nodes is lost
     * @param replaced the number of pods to replace in a rolling update
     * @param jobs the number of labelled Jobs that come and go
     * @param burns the number of fuses to burn
     * @param takeover whether leaders are stopped
     * @param tls whether agents have certificates
     * @param seed the seed of all randomness
     */
    record Plan(
            Layout layout,
            Path root,
            Path operator,
            Duration settle,
            Duration steady,
            int unrelatedPods,
            int unrelatedChanges,
            int memberLosses,
            int zoneLosses,
            int replaced,
            int jobs,
            int burns,
            boolean takeover,
            boolean tls,
            long seed) {}

    Run(Plan plan, Lines lines) {
        this.plan = plan;
        this.lines = lines;
    }

    /** Runs with all data and logs in that folder. */
    List<Bound> in(Path work) {
        Layout layout = plan.layout();
        lines.say("starting etcd and an API server");
        try (ControlPlane plane = new ControlPlane(plan.root(), work);
                KubernetesClient client = plane.client();
                Operators operators = new Operators(
                        plan.operator(), work, plane, client, plan.tls(), layout.agents(), replica -> plane.url())) {
            lines.say("making " + layout.nodes() + " nodes, " + layout.agents() + " pods and " + layout.groups()
                    + " groups in " + layout.namespaces() + " namespaces");
            Population population = new Population(client, layout, plan.tls());
            List<List<Member>> members = population.make();
            if (plan.unrelatedPods() > 0) {
                lines.say("making " + plan.unrelatedPods() + " pods of others");
                Strangers.make(client, plan.unrelatedPods());
            }
            try (Kubelets kubelets = new Kubelets(client, layout);
                    StatusWatch watch = new StatusWatch(client);
                    Service service = new Service(operators::all);
                    Swarm swarm = new Swarm(
                            Service.ADDRESS,
                            service::route,
                            plan.tls() ? new Certificates(client)::of : member -> InsecureChannelCredentials.create(),
                            plan.seed())) {
                lines.say("starting two operators");
                operators.complete();
                startAgents(swarm, members);
                List<Bound> bounds = measure(plane, client, operators, watch, swarm);
                bounds.addAll(loseNodes(
                        members, () -> new NodeLoss(client, swarm, watch, kubelets, operators.complete(), lines)));
                if (plan.replaced() > 0) {
                    bounds.add(new RollingUpdate(population, swarm, layout)
                            .measure(members.getFirst().subList(0, plan.replaced()), lines));
                }
                if (plan.jobs() > 0) {
                    bounds.addAll(new JobChurn(client, population, swarm, watch, layout)
                            .measure(plan.jobs(), operators.all(), lines));
                }
                operators.all().forEach(OperatorReplica::mustRun);
                if (kubelets.missed() > 0) {
                    lines.say("Leases that could not be renewed in time: " + kubelets.missed());
                }
                return bounds;
            }
        } finally {
            lines.say("ended");
        }
    }

    private List<Bound> measure(
            ControlPlane plane, KubernetesClient client, Operators operators, StatusWatch watch, Swarm swarm) {
        Layout layout = plan.layout();
        Steady steady = new Steady(plane, client);
        List<Bound> bounds = new ArrayList<>();
        awaitIntact(watch, operators);
        lines.say("all groups are intact, after "
                + Math.round(StatusWrites.read(client).requests()) + " status writes; letting things settle for "
                + plan.settle().toSeconds() + " s");
        Pause.sleep(plan.settle());
        operators.all().forEach(OperatorReplica::mustRun);
        if (plan.steady().isPositive()) {
            lines.say("measuring the idle operators for " + plan.steady().toSeconds() + " s");
            try (Strangers changing = new Strangers(client, plan.unrelatedPods(), plan.unrelatedChanges())) {
                bounds.addAll(steady.measure(operators.complete(), operators.all(), plan.steady(), lines));
                lines.say("pods of others changed " + changing.changesPerSecond() + " times per second");
            }
        }
        if (plan.burns() > 0) {
            lines.say("burning " + plan.burns() + " fuses");
            bounds.add(new Latency(client, swarm, watch, layout, plan.seed()).measure(plan.burns(), lines));
            awaitIntact(watch, operators);
        }
        if (plan.takeover()) {
            for (boolean gracefully : new boolean[] {true, false}) {
                bounds.add(takeOver(client, operators, watch, gracefully));
            }
        }
        return bounds;
    }

    private List<Bound> loseNodes(List<List<Member>> members, Supplier<NodeLoss> loss) {
        Layout layout = plan.layout();
        Map<String, List<Member>> groups =
                IntStream.range(0, layout.groups()).boxed().collect(Collectors.toMap(layout::key, members::get));
        List<Bound> bounds = new ArrayList<>(loss.get()
                .measure(
                        "member lost",
                        plan.memberLosses(),
                        groups,
                        round -> members.getFirst().get(round % layout.groupSize())::equals));
        bounds.addAll(loss.get().measure("zone lost", plan.zoneLosses(), groups, round -> {
            Set<String> zone = layout.zone(round);
            return member -> zone.contains(member.node());
        }));
        return bounds;
    }

    private Bound takeOver(KubernetesClient client, Operators operators, StatusWatch watch, boolean gracefully) {
        int burnt = watch.burnt();
        OperatorReplica leader = operators.complete();
        lines.say("ending the leader by " + (gracefully ? "SIGTERM" : "SIGKILL"));
        Bound bound = new Takeover(client, operators, plan.layout().agents()).measure(leader, gracefully, lines);
        operators.complete();
        awaitIntact(watch, operators);
        lines.say("all groups are intact; burnt by the change: " + (watch.burnt() - burnt));
        return bound;
    }

    private void awaitIntact(StatusWatch watch, Operators operators) {
        Layout layout = plan.layout();
        long deadline = System.nanoTime() + INTACT_LIMIT.toNanos();
        while (watch.intact(layout.groupSize()) < layout.groups()) {
            if (System.nanoTime() > deadline) {
                throw new CommandFailure("only " + watch.intact(layout.groupSize()) + " of " + layout.groups()
                        + " groups are intact after " + INTACT_LIMIT.toSeconds() + " s");
            }
            operators.all().forEach(OperatorReplica::mustRun);
            Pause.sleep(POLL);
        }
    }

    private void startAgents(Swarm swarm, List<List<Member>> members) {
        lines.say("starting " + plan.layout().agents() + " agents");
        for (int group = 0; group < members.size(); group++) {
            for (Member member : members.get(group)) {
                long next = System.nanoTime() + START_GAP.toNanos();
                swarm.add(plan.layout().key(group), List.of(member), 0);
                Pause.until(next);
            }
        }
        lines.say("all agents have started");
    }
}
