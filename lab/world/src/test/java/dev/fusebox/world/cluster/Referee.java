package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.harness.audit.ActionChecker;
import dev.fusebox.harness.audit.History;
import dev.fusebox.harness.audit.OperatorAction;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Knows what really happened. Judges the operator's actions by the rules of the test of ordinary life. */
public final class Referee {
    final ConditionReferee condition = new ConditionReferee();
    public final PlannedReferee planned;
    public final NoticeReferee notices;
    public final ForcedDeletionReferee forced;

    /** Judges instead, in a world with an {@link UnattendedJob}. */
    Optional<ReplacementReferee> replacements = Optional.empty();

    /** Ends the judging, in a world without Fusebox or with a referee of its own. */
    public final Runnable stop;

    /** Sees each pod that the operator evicts or deletes. */
    public Consumer<SimPod> onRemoval = pod -> {};

    /** Sees each entry that the operator adds to a node's record. */
    public BiConsumer<SimNode, JsonNode> onRecord = (node, entry) -> {};

    private final World world;
    private final RepairDeadlines deadlines;
    private final List<OperatorAction> actions = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Periods lost = new Periods();
    private final Periods taken = new Periods();
    private final Periods forbidden = new Periods();
    private boolean onlyNotices;

    /** The periods in which something was true of each node, pod or group. */
    private final class Periods {
        private final List<History.Span> ended = new ArrayList<>();
        private final Map<String, Instant> open = new TreeMap<>();

        void sample(String name, boolean holds) {
            if (holds) {
                open.putIfAbsent(name, world.wall());
            } else if (open.containsKey(name)) {
                ended.add(new History.Span(name, open.remove(name), world.wall()));
            }
        }

        List<History.Span> all() {
            List<History.Span> all = new ArrayList<>(ended);
            open.forEach((name, since) -> all.add(new History.Span(name, since, Instant.MAX)));
            return all;
        }
    }

    Referee(World world) {
        this.world = world;
        this.planned = new PlannedReferee(this::violation);
        this.forced = new ForcedDeletionReferee(world);
        this.notices = new NoticeReferee(world, this::violation);
        this.deadlines = new RepairDeadlines(world, this::violation);
        stop = world.everySecond(() -> {
            notices.sample();
            if (onlyNotices) {
                return;
            }
            replacements.ifPresentOrElse(ReplacementReferee::sample, () -> {
                sample();
                forced.sample();
                deadlines.check();
            });
        });
    }

    /** Leaves the operator's actions unjudged. Call it again after each new job. */
    public void judgeOnlyNotices() {
        onlyNotices = true;
        replacements = Optional.empty();
    }

    /** Returns what the operator did, such as "evicted m0", "held n0" and "released n0". */
    public List<String> actions() {
        return actions.stream()
                .map(action -> switch (action) {
                    case OperatorAction.ToPod pod -> pod.kind().name().toLowerCase(Locale.ROOT) + " " + pod.pod();
                    case OperatorAction.ToNode node -> (node.held() ? "held " : "released ") + node.node();
                    case OperatorAction.Other other -> other.text();
                })
                .toList();
    }

    /** Returns the wrong actions so far. */
    public List<String> wrongActions() {
        if (replacements.isPresent()) {
            return Stream.concat(replacements.get().violations.stream(), condition.violations().stream())
                    .toList();
        }
        History history = new History(lost.all(), taken.all(), forbidden.all());
        return Stream.concat(
                        new ActionChecker().check(actions, history, "").stream().map(fault -> fault.text()),
                        Stream.concat(condition.violations().stream(), forced.violations.stream()))
                .map(text -> "wrong action: " + text)
                .toList();
    }

    /** Returns the wrong actions, the repairs that did not come in time, and planned changes that counted as failures. */
    public List<String> violations() {
        return Stream.concat(wrongActions().stream(), violations.stream()).toList();
    }

    private void violation(String text) {
        world.log(text);
        violations.add(text);
    }

    private void sample() {
        for (SimNode node : world.nodes) {
            lost.sample(node.name, node.isLost());
            taken.sample(node.name, node.heldByPerson);
        }
        world.pods.forEach(pod -> lost.sample(pod.name, RepairDeadlines.hasFailed(pod)));
        world.groups.forEach(group -> forbidden.sample(group.name, !group.allowsActions()));
    }

    /** Sends a request of the operator, and records what it did to pods and nodes. */
    ApiRequests.Reply byOperator(String path, Supplier<ApiRequests.Reply> request) {
        List<SimPod> live = world.pods.stream().filter(SimPod::isLive).toList();
        List<SimNode> held = world.nodes.stream().filter(SimNode::isHeld).toList();
        List<SimPod> present =
                world.pods.stream().filter(pod -> !pod.isReplaceable()).toList();
        Optional<SimNode> target = world.nodes.stream()
                .filter(node -> path.equals(node.path) || path.startsWith(node.path + "?"))
                .findFirst();
        List<JsonNode> recorded = target.map(SimNode::record).orElse(List.of());
        ApiRequests.Reply reply = request.get();
        target.ifPresent(node -> node.record().stream()
                .filter(entry -> !recorded.contains(entry))
                .forEach(entry -> onRecord.accept(node, entry)));
        present.stream().filter(SimPod::isReplaceable).forEach(pod -> {
            pod.removedByOperator = true;
            forced.onDeletion(pod, live.contains(pod));
            replacements.ifPresent(referee -> referee.onForcedDeletion(pod));
        });
        live.stream()
                .filter(pod -> !pod.isLive())
                .forEach(pod -> onPodAction(
                        pod, path.endsWith("/eviction") ? OperatorAction.Kind.EVICTED : OperatorAction.Kind.DELETED));
        world.nodes.stream()
                .filter(node -> node.isHeld() != held.contains(node))
                .forEach(this::onNodeAction);
        return reply;
    }

    void onPodAction(SimPod pod, OperatorAction.Kind kind) {
        record(new OperatorAction.ToPod(world.wall(), kind, pod.group.name, pod.name, pod.name, pod.node.name));
        pod.removedByOperator = true;
        deadlines.onAction(pod.group);
        onRemoval.accept(pod);
        replacements.ifPresent(referee -> referee.onRemoval(pod, kind == OperatorAction.Kind.EVICTED));
    }

    private void onNodeAction(SimNode node) {
        // A cordon that stays for the person who drains the node is not released.
        if (!node.isHeld() && node.isUnschedulable() && node.heldByPerson) {
            world.log("the operator leaves the cordon of " + node + " to its administrator");
            return;
        }
        String uid = world.api.model.stored(node.path).at("/metadata/uid").asText();
        record(new OperatorAction.ToNode(world.wall(), node.isHeld(), !node.isUnschedulable(), node.name, uid));
        if (node.isHeld()) {
            replacements.ifPresent(referee -> referee.onTaint(node));
            node.pods().stream().map(pod -> pod.group).distinct().forEach(deadlines::onAction);
            if (!world.groups.isEmpty() && world.groups.stream().noneMatch(SimGroup::allowsActions)) {
                violation("wrong action: " + node + " is held although no group allows it");
            }
        }
    }

    private void record(OperatorAction action) {
        sample();
        actions.add(action);
        world.log("the operator " + action.text());
    }
}
