package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.rules.Reason;
import java.util.Optional;

/**
 * The changes of configuration that a forecast suggests to the user. A forecast says what a fault, such as a lost node,
 * would do to a job. When the job would not recover by itself, the forecast names the one change that would help. Each
 * suggestion is one line in the output of {@code kubectl fusebox check}; an empty string means none.
 */
public final class Suggestions {
    public static final String ADD_AGENT = "Label each pod template fusebox.dev/group, and replace the pods.";
    public static final String INJECT = "Label the pod template fusebox.dev/inject: \"true\", and replace the pods.";
    public static final String CHECK_APPLICATION = "Set detection.application, so that the agent checks the server.";
    public static final String EXPECT_ANSWER = "Set send and expect in detection.application.tcpSocket.";
    public static final String RENEW_AGENTS = "Replace the pods whose agent is of 0.6.0, which ignores expect.";
    public static final String ENFORCE = "Set remediation.mode to Enforce.";
    public static final String FORCE_DELETE =
            "Set remediation.forceDelete, if it is safe that a cut-off server runs twice.";
    public static final String NAME_CONTAINER =
            "Name that container in the annotation kubectl.kubernetes.io/default-container.";
    public static final String NOTIFY = "Set fate to Notify.";
    public static final String REFORM = "Set reform to Automatic.";
    public static final String RESUME = "Run kubectl fusebox resume.";
    public static final String RELAX_BUDGET = "Let the PodDisruptionBudget of these pods allow one eviction.";
    public static final String SPREAD = "Spread the pods over several nodes.";
    public static final String ADD_CONTROLLER = "Run the pods as a Job or StatefulSet.";
    public static final String ALLOW_EVICTIONS =
            "Let the workload ignore evicted pods, or raise its limit on failures.";
    public static final String SELECT_POOL = "Select a pool of nodes instead of one node.";
    public static final String PROBE_SERVER =
            "Give the server a readiness probe that generates a token, unless it has one.";
    public static final String UNWRAP_SERVER = "Run the server without fusebox-run, and with a liveness probe.";

    private Suggestions() {}

    /**
     * Returns how to get every command wrapped. There is no suggestion for a kind of workload whose commands Fusebox
     * never restarts. Nor is there one for an unwrapped server whose pods are ready only while the whole group is,
     * which is better left to its own liveness probe. Such a server does get the suggestion if the group sets
     * {@code remediation.replace}, and that would otherwise not apply.
     */
    public static String wrap(GroupSpec spec, GroupSetUp setUp) {
        CommandFact command = setUp.weakest().command();
        if (command.rules().watchedOnly()) {
            return "";
        }
        if (command.asideUntilRestart()) {
            return "Delete all pods at once, or wait: the job's next failure restores the protection, unless its pods fail one by one.";
        }
        if (command.aside()) {
            return "Remove the cause that the event SteppedAside names, and delete all pods.";
        }
        if (setUp.weakest().diagnosis(PodDiagnosis.Kind.NOT_WRAPPED).isPresent()) {
            return "Remove what keeps the label fusebox.dev/run from wrapping the command.";
        }
        return !spec.isJob() && spec.groupReadiness() && (!spec.remediation().replace() || setUp.isReplaceable(spec))
                ? ""
                : "Wrap the command of each pod template with the label fusebox.dev/run.";
    }

    /**
     * Returns how to get a setting of {@code unattended}, the profile (set of defaults) for jobs that recover without a
     * person. An administrator must allow that profile for the namespace. A group that has not asked for the profile is
     * told to do so only if its pods run a job and not a server, take their ranks from their controller as in a group
     * that a label has created, and do not tie their readiness to the group.
     *
     * @param byHand the suggestion for a group that cannot use the profile, or has it and still lacks the setting
     */
    public static String unattended(GroupSpec spec, GroupSetUp setUp, String byHand) {
        return switch (spec.remediation().unattended()) {
            case NOT_GRANTED -> "Have the namespace added to the chart's unattended.namespaces.";
            case ACTIVE -> byHand;
            case NOT_ASKED ->
                spec.isJob() && spec.controllerRanks() && !spec.groupReadiness()
                        ? "Label the pod template fusebox.dev/group: unattended."
                        : byHand;
        };
    }

    /**
     * Returns the first change that is needed for Fusebox to replace lost pods and move pods off bad nodes.
     *
     * @param obstacle the rule for repairs that would forbid the action, if there is one
     */
    public static String replace(GroupSpec spec, GroupSetUp setUp, Optional<Reason> obstacle) {
        RemediationPolicy policy = spec.remediation();
        if (!setUp.isReplaceable(spec)) {
            return wrap(spec, setUp);
        }
        if (!policy.replace()) {
            return unattended(
                    spec,
                    setUp,
                    "Set remediation: {mode: Enforce, replace: true} in "
                            + (spec.controllerRanks() ? "a profile." : "the group."));
        }
        if (policy.mode() != RemediationPolicy.Mode.ENFORCE) {
            return ENFORCE;
        }
        return spec.reformsAutomatically() ? obstacle.map(Suggestions::against).orElse("") : REFORM;
    }

    private static String against(Reason obstacle) {
        return switch (obstacle) {
            case PAUSED, BUDGET_EXHAUSTED -> RESUME;
            case PDB_BLOCKED -> RELAX_BUDGET;
            case BUDGET_DELAYS -> "Raise remediation.maxActions.";
            case RIGHTS_MISSING, NODE_ACTIONS_NOT_ALLOWED ->
                "Have the namespace added to the chart's unattended.namespaces.";
            case POD_EXCLUDED -> "Remove " + NodeFact.EXCLUDE + " from the pods.";
            case NODE_EXCLUDED -> "Remove " + NodeFact.EXCLUDE + " from the nodes.";
            case NOBODY_REPLACES_IT -> ADD_CONTROLLER;
            case NODE_UNKNOWN -> "Set the chart's nodeFacts.enabled.";
            case CONTROL_PLANE_NODE -> "Keep the pods off the nodes of the control plane.";
            default -> "See the rule " + obstacle.text() + " in docs/reference/judgement.md.";
        };
    }
}
