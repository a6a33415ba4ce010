package dev.fusebox.operator.facts;

import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** What a new group's owner allows, but for what a test says otherwise. */
public final class TestingPolicy {
    private Mode mode;
    private PodAction podAction = RemediationPolicy.DEFAULT.podAction();
    private int patienceSeconds = RemediationPolicy.DEFAULT.patienceSeconds();
    private NodeAction nodeAction = RemediationPolicy.DEFAULT.nodeAction();
    private Set<String> nodeConditions = Set.of();
    private String template = "";
    private int restartDelayMilliseconds;
    private boolean forceDelete;
    private boolean replace;
    private int maxSecondsWithoutProgress = RemediationPolicy.DEFAULT.maxSecondsWithoutProgress();
    private OptionalInt unsavedWorkSeconds = OptionalInt.empty();
    private Unattended unattended = Unattended.NOT_ASKED;
    private boolean actOnPeersOnly;
    private int maxActions = RemediationPolicy.DEFAULT.maxActions();
    private int windowSeconds = RemediationPolicy.DEFAULT.windowSeconds();
    private int minIntervalSeconds = RemediationPolicy.DEFAULT.minIntervalSeconds();
    private List<String> pauses = List.of();

    public TestingPolicy(Mode mode) {
        this.mode = mode;
    }

    public TestingPolicy pod(PodAction action) {
        podAction = action;
        return this;
    }

    public TestingPolicy forceDelete(boolean may) {
        forceDelete = may;
        return this;
    }

    public TestingPolicy replace() {
        replace = true;
        return this;
    }

    public TestingPolicy unsavedWorkSeconds(int seconds) {
        unsavedWorkSeconds = OptionalInt.of(seconds);
        return this;
    }

    public TestingPolicy maxSecondsWithoutProgress(int seconds) {
        maxSecondsWithoutProgress = seconds;
        return this;
    }

    public TestingPolicy unattended(Unattended state) {
        unattended = state;
        return this;
    }

    public TestingPolicy patienceSeconds(int seconds) {
        patienceSeconds = seconds;
        return this;
    }

    public TestingPolicy node(NodeAction action) {
        nodeAction = action;
        return this;
    }

    public TestingPolicy template(String name) {
        template = name;
        return this;
    }

    public TestingPolicy delayMilliseconds(int delay) {
        restartDelayMilliseconds = delay;
        return this;
    }

    public TestingPolicy actOnPeersOnly(boolean may) {
        actOnPeersOnly = may;
        return this;
    }

    public TestingPolicy maxActions(int most) {
        maxActions = most;
        return this;
    }

    public TestingPolicy windowSeconds(int seconds) {
        windowSeconds = seconds;
        return this;
    }

    public TestingPolicy minIntervalSeconds(int seconds) {
        minIntervalSeconds = seconds;
        return this;
    }

    public TestingPolicy paused(String... reasons) {
        pauses = List.of(reasons);
        return this;
    }

    public TestingPolicy nodeCondition(String condition) {
        nodeConditions = Set.of(condition);
        return this;
    }

    public TestingPolicy mode(Mode wanted) {
        mode = wanted;
        return this;
    }

    public RemediationPolicy policy() {
        RemediationPolicy standard = RemediationPolicy.DEFAULT;
        return new RemediationPolicy(
                mode,
                podAction,
                forceDelete,
                replace,
                maxSecondsWithoutProgress,
                unsavedWorkSeconds,
                patienceSeconds,
                nodeAction,
                template,
                standard.maxUnhealthy(),
                restartDelayMilliseconds,
                actOnPeersOnly,
                maxActions,
                windowSeconds,
                minIntervalSeconds,
                standard.stormCooldownSeconds(),
                standard.healthyDelaySeconds(),
                pauses,
                nodeConditions,
                unattended);
    }
}
