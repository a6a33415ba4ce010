package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sentences that a story can use for what happens. The table decides after each. */
final class Sentences {
    private static final String PODS = "([a-z]\\d(?:(?:, | and )[a-z]\\d)*)";
    private static final String NODES = "nodes? ([a-z](?:(?:, | and )[a-z])*)";
    private static final String TIME = "(\\d+ (?:s|min|h))";

    private final Map<Pattern, Consumer<Matcher>> known = new LinkedHashMap<>();
    private final StoryJob job;

    Sentences(StoryJob job) {
        this.job = job;
        aboutTheWorkload(job.workload);
        aboutServers(job.workload);
        aboutTheGroup();
        aboutRuns();
        aboutProgress();
        aboutPace();
        aboutPods();
        aboutContact();
        aboutNodes(job.nodes);
        aboutTheOperator();
    }

    void play(String sentence) {
        for (Map.Entry<Pattern, Consumer<Matcher>> form : known.entrySet()) {
            Matcher words = form.getKey().matcher(sentence);
            if (words.matches()) {
                form.getValue().accept(words);
                return;
            }
        }
        throw new IllegalArgumentException("Sentences does not know this one: " + sentence);
    }

    private void aboutTheWorkload(StoryWorkload workload) {
        on("the workload is a (\\w+)", words -> workload.kind = words.group(1));
        on("the workload has not been read", words -> workload.size = 0);
        on("the workload allows no retry", words -> workload.forbidsRetry = true);
        on("the workload does not number its pods", words -> workload.numbersPods = false);
        on("the workload is only watched", words -> workload.watchedOnly = true);
        on(
                "the workload has (finished|failed|shrunk)",
                words -> workload.state = WorkloadState.valueOf(words.group(1).toUpperCase(Locale.ROOT)));
        on(
                "the workload will get no group in " + TIME,
                words -> workload.noGroup = Optional.of(new RunRules.NoGroup(
                        "It has one pod.",
                        Optional.of(job.nowNanos + TimeUnit.SECONDS.toNanos(seconds(words.group(1)))))));
        on("the workload creates a pod only when the last one is ready", words -> workload.holdsUpPeers = true);
        on("the commands can start without the operator", words -> workload.hasBuiltInProfile = true);
        on("the pods name a built-in profile", words -> workload.hasBuiltInProfile = true);
        on("the workload counts retries for each index", words -> workload.failsAlone = true);
        on("the workload recreates all pods after a failure", words -> workload.recreatesAllPods = true);
        on("the workload has a restart to spare", words -> workload.hasSpareRestart = true);
        on("the workload survives (\\d+) evictions?", words -> workload.evictionsLeft = Long.parseLong(words.group(1)));
        on("the workload survives (\\d+) failures?", words -> workload.failuresLeft = Long.parseLong(words.group(1)));
        on("the workload delays a new pod by " + TIME, words -> workload.delaySeconds = seconds(words.group(1)));
        on("the workload keeps its pods near each other", words -> workload.followsPeers = true);
        on("the workload names the node of each pod", words -> workload.placement = Placement.PINNED);
        on("the workload gives each pod its own volume", words -> workload.placement = Placement.OWN_VOLUME);
        on(
                "the workload declares exit code (\\d+) fatal",
                words -> workload.fatalCodes.add(Integer.valueOf(words.group(1))));
        on("the commands need their ranks from Fusebox", words -> workload.needsRanks = true);
        on("the user's options allow (\\d+) failures?", words -> job.userLimit = Integer.parseInt(words.group(1)));
    }

    private void aboutServers(StoryWorkload workload) {
        on("the pods are a server's replica without fusebox-run", words -> {
            workload.apiVersion = "leaderworkerset.x-k8s.io/v1";
            workload.kind = "LeaderWorkerSet";
            workload.recreatesAllPods = true;
            workload.wrapsCommands = false;
            job.pods.values().forEach(pod -> pod.supervised = false);
            job.spec.readinessByConnections();
        });
        on("the workload replaces single pods", words -> workload.recreatesAllPods = false);
        on("the group does not decide about readiness", words -> job.spec.groupReadiness(false));
        on(
                PODS + " becomes? ready after " + TIME,
                words -> names(words.group(1))
                        .forEach(pod ->
                                job.pod(pod).untilReady = Optional.of(Duration.ofSeconds(seconds(words.group(2))))));
        onPods("runs under fusebox-run", pod -> pod.supervised = true);
        onPods("is held out", pod -> {
            pod.heldOut = true;
            pod.untilReady = Optional.empty();
        });
        onPods("is no longer held out", pod -> pod.heldOut = false);
    }

    private void aboutTheGroup() {
        on("the group needs (\\d+) members", words -> job.minMembers = Integer.parseInt(words.group(1)));
        on("the group only observes", words -> job.policy.mode(RemediationPolicy.Mode.OBSERVE));
        on(
                "the group allows " + TIME + " without progress",
                words -> job.policy.maxSecondsWithoutProgress((int) seconds(words.group(1))));
        on("the group is paused", words -> job.policy.paused("a person"));
        on("the group has reform Manual", words -> job.spec.manual(""));
        on("the group has fate None", words -> job.spec.fate(Fate.NONE));
        on("the group does not restart lifeless jobs", words -> job.spec.detection(Detection.getDefaultInstance()));
    }

    private void aboutRuns() {
        String run = "after " + TIME + "(?:, at step (\\d+)( of a new stage)?)?, ";
        known.put(Pattern.compile(TIME + " pass(?:es)?"), words -> job.pass(seconds(words.group(1))));
        on("the job starts", words -> job.start());
        on("an epoch begins to form", words -> job.beginEpoch());
        on(
                "the commands start, but the operator does not learn that the epoch is intact",
                words -> job.startCommands());
        on("the epoch is given up", words -> job.fuse = Fuse.NONE);
        on("the job is interrupted", words -> job.interrupt(Optional.empty(), false));
        on(run + "the job is interrupted", words -> job.interrupt(run(words), words.group(3) != null));
        on(
                run + "([a-z]\\d) (fails|fails with all others|is killed) with \"([^\"]+)\"(?: and exit code (\\d+))?",
                words -> {
                    int code = Integer.parseInt(Objects.requireNonNullElse(words.group(7), "1"));
                    Attempt.Failure error = new Attempt.Failure(words.group(6).hashCode(), code, Optional.of(0));
                    job.fail(
                            run(words),
                            words.group(3) != null,
                            words.group(4),
                            !words.group(5).endsWith("others"),
                            error,
                            words.group(5).endsWith("killed"));
                });
        on(
                run + "the job hangs",
                words -> job.fail(
                        run(words),
                        words.group(3) != null,
                        "",
                        false,
                        new Attempt.Failure(1, 0, Optional.empty()),
                        false));
        on(run + "the program asks for a restart", words -> {
            run(words);
            job.request();
        });
        on(run + "([a-z]\\d) shows no sign of life", words -> {
            run(words);
            job.suspect(NodeRecord.What.HANG, List.of(words.group(4)));
        });
        on(run + PODS + " lose each other", words -> {
            run(words);
            job.suspect(NodeRecord.What.BROKEN_LINK, names(words.group(4)));
        });
        on(run + "a container is killed", words -> {
            run(words);
            job.killContainer();
        });
        on("the commands will take long to save", words -> job.commandsMayRun = true);
        on("the commands have saved", words -> job.commandsMayRun = false);
    }

    private void aboutProgress() {
        on(
                "the (ranks|pods' connections) show progress",
                words -> report(ProgressReport.newBuilder()
                        .setSinceFirstProgressMilliseconds(1)
                        .setRanksWatched(words.group(1).equals("ranks"))));
        on(
                "the agents report " + TIME + " without a sign of life(?:, and allow " + TIME + ")?",
                words -> report(ProgressReport.newBuilder()
                        .setRanksWatched(true)
                        .setLifelessStartMilliseconds(1_000 * seconds(words.group(1)))
                        .setLifelessLimitSeconds(words.group(2) == null ? 0 : (int) seconds(words.group(2)))));
        on("the agents end the epoch as lifeless", words -> {
            job.burntAsLifeless = true;
            job.interrupt(Optional.empty(), false);
        });
        on("the job is created again under the same name", words -> job.state = job.state.forAnotherJob());
    }

    private void aboutPace() {
        on(
                "the group states " + TIME + " of unsaved work",
                words -> job.policy.unsavedWorkSeconds((int) seconds(words.group(1))));
        onPods("saves? before a planned end", pod -> pod.saves = true);
        onPods("has a degraded link", pod -> job.degraded.put(pod.name, Optional.empty()));
        on(
                "([a-z]\\d) has cost the job " + TIME + " (more|less) than a restart",
                words -> job.degraded.put(
                        words.group(1),
                        Optional.of((words.group(3).equals("more") ? 1.0 : -1.0) * seconds(words.group(2)))));
        onNodes("(?:is|are) avoided", job.nodes.avoided::add);
        onNodes("was slow for the pod that has left it", job.slowNodes::add);
        onNodes("has sound links", job.soundNodes::add);
    }

    private void aboutPods() {
        on("([a-z]\\d) is replaced by ([a-z]\\d) on node ([a-z])", words -> {
            job.evict(words.group(1));
            job.decide();
            job.remove(words.group(1));
            job.create(words.group(2), words.group(3)).start();
        });
        on("([a-z]\\d) is created on node ([a-z])", words -> job.create(words.group(1), words.group(2)));
        on("([a-z]\\d) is created, and fits no node", words -> job.create(words.group(1), ""));
        on(
                "the readiness probe of ([a-z]\\d) needs " + TIME,
                words -> job.pod(words.group(1)).probeSeconds = OptionalLong.of(seconds(words.group(2))));
        on(
                "the command of ([a-z]\\d) may run for another " + TIME,
                words -> job.pod(words.group(1)).mayRunUntilNanos =
                        job.nowNanos + TimeUnit.SECONDS.toNanos(seconds(words.group(2))));
        onPods("starts?", StoryPod::start);
        onPods("starts, but its agent never connects", pod -> {
            pod.running = true;
            pod.answersPeers = false;
        });
        onPods("starts, and reaches only its peers", pod -> pod.running = true);
        onPods("(?:is|are) evicted", pod -> job.evict(pod.name));
        onPods("is deleted by force", pod -> pod.deletion = Optional.of(new CommandFact.Deletion(job.wall(), 0)));
        onPods("(?:is|are) gone", pod -> job.remove(pod.name));
        onPods("(?:is|are) not admitted", pod -> {
            pod.refusedAt = Optional.of(job.wall());
            pod.failed = true;
        });
        onPods("cannot start its container", pod -> pod.refusedAt = Optional.of(job.wall()));
        onPods("cannot create its container", pod -> {
            pod.refusedAt = Optional.of(job.wall());
            pod.refusalMayPass = true;
        });
        onPods("gets its container", pod -> pod.refusedAt = Optional.empty());
        onPods("tolerates all taints", pod -> pod.tolerations = Set.of(""));
        onPods("completes", pod -> pod.succeeded = true);
        onPods("has a supervisor of 0.6.0", pod -> pod.releasedSupervisor = true);
        onPods("restarts? (?:its|their) containers?", StoryPod::restartContainer);
        onPods("loses its supervisor", pod -> pod.supervisor = Optional.of(SupervisorReport.State.ENDED));
        onPods("pauses? before the next start", pod -> pod.supervisor = Optional.of(SupervisorReport.State.PAUSED));
        onPods("survives SIGKILL", pod -> pod.unkillable = true);
        onPods("has an unhealthy device", pod -> pod.unhealthyDevice = true);
        onPods("has opted out of repairs", pod -> pod.excluded = true);
        onPods("(?:has|have) stepped aside", pod -> pod.aside = true);
        onPods("(?:has|have) stepped aside until (?:its|their) restart", pod -> {
            pod.aside = true;
            pod.asideUntilRestart = true;
        });
        onPods("has no agent", pod -> pod.injected = false);
        onPods("has an agent older than 0.6.0", pod -> pod.oldAgent = true);
        onPods("has a hand-written fusebox-run", pod -> pod.wrapped = false);
        onPods("runs? without fusebox-run", pod -> pod.supervised = false);
        onPods("keeps? crashing in the agent", pod -> pod.agentCrashes = true);
    }

    private void aboutContact() {
        onPods("loses? (?:its|their) peers", pod -> pod.answersPeers = false);
        onPods("loses? the operator", pod -> pod.attached = false);
        onPods("reaches the operator", pod -> {
            pod.connected = true;
            pod.attached = true;
        });
        onPods("reports late", pod -> pod.reportsLate = true);
        onPods("reaches its peers again", pod -> pod.answersPeers = true);
        onPods("freezes?", pod -> {
            pod.answersPeers = false;
            pod.attached = false;
        });
        on(
                PODS + " accuses? " + PODS,
                words -> names(words.group(2)).forEach(pod -> job.accusers.put(pod, names(words.group(1)))));
        on(PODS + " ends? the epoch, and accuses? " + PODS, words -> {
            names(words.group(2)).forEach(pod -> job.accusers.put(pod, names(words.group(1))));
            job.interrupt(Optional.empty(), false);
        });
        on(
                "the peers last heard ([a-z]\\d) " + TIME + " ago",
                words -> job.pod(words.group(1)).lastHeardNanos =
                        Optional.of(job.nowNanos - TimeUnit.SECONDS.toNanos(seconds(words.group(2)))));
    }

    private void aboutNodes(StoryNodes nodes) {
        onNodes("is deleted", nodes.names::remove);
        onNodes("is cordoned", nodes.cordoned::add);
        onNodes("belongs to the control plane", nodes.controlPlane::add);
        onNodes("ha(?:s|ve) a listed condition", nodes.withCondition::add);
        onNodes("is tainted", job::taint);
        onNodes("is reopened", job::reopen);
        onNodes("is tainted by a health checker", nodes.condemned::add);
        onNodes("has an unknown taint", nodes.withUnknownTaint::add);
        onNodes("has opted out of repairs", nodes.excluded::add);
        onNodes("is added", nodes.names::add);
        onNodes("belongs to another pool", node -> nodes.pools.put(node, "other"));
        onNodes(
                "boots again",
                node -> nodes.records.put(
                        node, new NodeRecord("new", nodes.record(node).entries())));
        onNodes(
                "has had a crash of another job",
                node -> nodes.note(node, job.wall(), NodeRecord.What.CRASH, "other/job"));
        onNodes("is tainted for another job", node -> taintForAnotherJob(node, Ground.REPEATED_FAILURE));
        onNodes(
                "is tainted for another job's unhealthy device",
                node -> taintForAnotherJob(node, Ground.UNHEALTHY_DEVICE));
        onNodes("is marked as shut down", nodes.poweredOff::add);
        onNodes(
                "(?:stops renewing its Lease|stop renewing their Leases)",
                node -> nodes.leases.put(node, Lease.EXPIRED));
        onNodes("has a Lease of unknown age", node -> nodes.leases.put(node, Lease.UNKNOWN));
    }

    private void taintForAnotherJob(String node, Ground ground) {
        RemovalId id = new RemovalId(RemovalId.Kind.MOVE, 1, "0", 1);
        job.nodes.tainted.put(node, new BadNodeMark("other/job", id, ground.text(), job.wall()));
    }

    private void aboutTheOperator() {
        on("the operator does not watch nodes", words -> job.nodes.names.clear());
        on("the operator loses its Lease", words -> job.leading = false);
        on(
                "the operator gets a new leader",
                words -> job.state = RecoveryState.restored(job.state.attempts(), false, true));
        on("the leader waits for the agents to connect", words -> job.takingOver = true);
        on("the leader knows of no member that has ended the epoch", words -> job.hasWitness = false);
        on("the status stores the hand-over", words -> job.state = job.state.afterHandOverStored());
        on("the status does not store which commands may run", words -> job.fenceIsStored = false);
        on("a repair is under way", words -> job.repairUnderWay = true);
        on("the repair has ended", words -> job.repairUnderWay = false);
        on(
                "the planner refuses that",
                words -> job.refused = job.actions.forFailure().map(Replacement::removal));
    }

    /** Starts the job, lets it run, and returns the step at which it ends. */
    private Optional<Long> run(Matcher words) {
        job.start();
        job.pass(seconds(words.group(1)));
        return Optional.ofNullable(words.group(2)).map(Long::valueOf);
    }

    private void report(ProgressReport.Builder report) {
        report.getGroupEpochBuilder().setEpoch(job.epoch);
        job.state = job.state.afterReport(report.build(), job.nowNanos);
    }

    private void on(String form, Consumer<Matcher> effect) {
        known.put(Pattern.compile(form), effect.andThen(words -> job.decide()));
    }

    private void onPods(String predicate, Consumer<StoryPod> effect) {
        on(
                PODS + " " + predicate,
                words -> names(words.group(1)).stream().map(job::pod).forEach(effect));
    }

    private void onNodes(String predicate, Consumer<String> effect) {
        on(NODES + " " + predicate, words -> names(words.group(1)).forEach(effect));
    }

    private static List<String> names(String list) {
        return List.of(list.split(", | and ", -1));
    }

    private static long seconds(String time) {
        String[] parts = time.split(" ", -1);
        return Long.parseLong(parts[0])
                * switch (parts[1]) {
                    case "h" -> 3_600;
                    case "min" -> 60;
                    default -> 1;
                };
    }
}
