package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.v1.ServerProbe;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods as kubelets and schedulers of real clusters report them. */
class PodSetUpTest {
    private static final String APP = "containers: [{name: app}]";
    private static final String AGENT = ", initContainers: [{name: fusebox-agent, restartPolicy: Always}]";
    private static final String RESTARTING_AGENT =
            ", initContainers: [{name: fusebox-agent, restartPolicyRules: [{action: RestartAllContainers}]}]";

    private static PodFact pod(String metadata, String spec, String status) {
        return PodReader.fact(Serialization.unmarshal(
                "apiVersion: v1\nkind: Pod\nmetadata: {name: p, namespace: ns, uid: u%s}\nspec: {%s}\nstatus: {%s}"
                        .formatted(metadata, spec, status),
                Pod.class));
    }

    @Test
    void restartInPlaceDoesNotEndAPodWithRestartPolicyNever() {
        String spec = "restartPolicy: Never, " + APP + RESTARTING_AGENT;
        String killed = "phase: Running, containerStatuses: [{name: app, state: {waiting: {}},"
                + " lastState: {terminated: {exitCode: 137, reason: REASON}}}]";
        String restarting = ", conditions: [{type: AllContainersRestarting, status: 'True'}]";
        assertThat(pod("", spec, killed.replace("REASON", "RestartingAllContainers"))
                        .live())
                .isTrue();
        assertThat(pod("", spec, killed.replace("REASON", "Error") + restarting).live())
                .isTrue();
        assertThat(pod("", spec, killed.replace("REASON", "Error")).failure()).isEqualTo("app Error, exit code 137");
    }

    @Test
    void gracefulNodeShutdownIsAPlannedPodEndButPressureEvictionIsNot() {
        String failed = "phase: Failed, conditions: [{type: DisruptionTarget, status: 'True',"
                + " reason: TerminationByKubelet}], reason: ";
        assertThat(pod("", APP + AGENT, failed + "Terminated").ending()).isTrue();
        assertThat(pod("", APP + AGENT, failed + "Evicted").ending()).isFalse();
    }

    @Test
    void podWithoutAnAgentGetsADiagnosisOfWhyItWasNotInjected() {
        assertThat(pod("", APP, "").diagnosis(Kind.NO_AGENT).orElseThrow())
                .contains("fusebox.dev/inject=true", "ConfigMap RELEASE-sidecar");
        assertThat(pod(", labels: {fusebox.dev/inject: 'false'}", APP, "").diagnosis(Kind.NO_AGENT))
                .hasValue(
                        "the pod has the label fusebox.dev/inject=false; remove it, or exclude the pod from the selector");
        assertThat(pod(", annotations: {fusebox.dev/not-injected: \"only\\eLinux\"}", APP, "")
                        .diagnosis(Kind.NO_AGENT))
                .hasValue("only?Linux");
    }

    @Test
    void podThatUsesFuseboxRunWithoutAnAgentGetsADiagnosis() {
        String run = "containers: [{name: app, command: [/var/run/fusebox/bin/fusebox-run, train]}]";
        assertThat(pod("", run, "").diagnosis(Kind.NEEDS_AGENT)).isPresent();
        assertThat(pod("", APP, "").diagnosis(Kind.NEEDS_AGENT)).isEmpty();
        assertThat(pod("", run + AGENT, "").diagnoses()).isEmpty();
    }

    @Test
    void podWhoseLabelDidNotWrapItsCommandGetsTheReasonOfTheInjection() {
        String label = ", labels: {fusebox.dev/run: plain}";
        String reason = ", annotations: {fusebox.dev/not-wrapped: container app has no command}";
        String run = "containers: [{name: app, command: [/var/run/fusebox/bin/fusebox-run, train]}]";
        assertThat(pod(label + reason, APP + AGENT, "").diagnosis(Kind.NOT_WRAPPED))
                .hasValue("its command is not wrapped: container app has no command");
        assertThat(pod(label, APP + AGENT, "").diagnosis(Kind.NOT_WRAPPED).orElseThrow())
                .contains("only where a label adds the agent");
        assertThat(pod(label, run + AGENT, "").diagnoses()).isEmpty();
    }

    @Test
    void servingPodWhoseAgentHasNoReadinessProbeGetsADiagnosis() {
        String label = ", labels: {fusebox.dev/group: serving}";
        String probed = ", initContainers: [{name: fusebox-agent, readinessProbe: {periodSeconds: 1}}]";
        assertThat(pod(label, APP + AGENT, "").diagnosis(Kind.NO_READINESS_PROBE))
                .isPresent();
        assertThat(pod(label, APP + probed, "").diagnoses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, true, TRUE",
        "true, false, false, FALSE",
        "false, false, true, FALSE",
        "true, true, true, FALSE"
    })
    void failingReadinessProbeOfARunningAgentIsNoEvidenceAgainstItsPod(
            boolean agentStarted, boolean agentReady, boolean applicationReady, ConditionStatus expected) {
        String status = "conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: app, ready: "
                + applicationReady + "}], initContainerStatuses: [{name: fusebox-agent, started: " + agentStarted
                + ", ready: " + agentReady + "}]";
        assertThat(pod("", APP + AGENT, status).ready()).isEqualTo(expected);
    }

    @Test
    void podWhoseAgentImageCannotBePulledGetsAHintAboutPullSecrets() {
        String status = "initContainerStatuses: [{name: fusebox-agent, state: {waiting: {reason: ImagePullBackOff}}}]";
        assertThat(pod("", APP + AGENT, status).diagnosis(Kind.NO_AGENT).orElseThrow())
                .contains("imagePullSecrets");
    }

    @Test
    void unschedulablePodQuotesTheSchedulerWithOrWithoutTheRestartRule() {
        String said = "0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available.";
        assertThat(unschedulable("", RESTARTING_AGENT, said))
                .isEqualTo("no node fits; the scheduler says \"0/3 nodes are available: 3 Insufficient cpu\"")
                .isEqualTo(unschedulable("", AGENT, said));
        assertThat(pod("", APP + RESTARTING_AGENT, "").diagnoses()).isEmpty();
    }

    @Test
    void unschedulablePodGetsTheHintThatFitsTheSchedulersWords() {
        assertThat(unschedulable("", RESTARTING_AGENT, "3 node(s) didn't match Pod's required features"))
                .contains("RestartAllContainers");
        assertThat(unschedulable("", RESTARTING_AGENT, "3 Insufficient nvidia.com/gpu"))
                .contains("empty node pool");
        assertThat(unschedulable(", annotations: {kueue.x-k8s.io/workload: w}", AGENT, "1 Insufficient memory"))
                .contains("Kueue does not count");
    }

    @Test
    void schedulersMessageIsCutToOnePrintableLine() {
        assertThat(unschedulable("", AGENT, "a\\nb\\e" + "c".repeat(5_000)))
                .contains("a b?c")
                .hasSizeLessThan(500);
        assertThat(unschedulable("", AGENT, "")).isEqualTo("no node fits");
    }

    @Test
    void gatedPodNamesItsGate() {
        assertThat(pod("", APP + AGENT + ", schedulingGates: [{name: kueue.x-k8s.io/admission}]", "")
                        .diagnosis(Kind.GATED))
                .contains("held back by the scheduling gate kueue.x-k8s.io/admission");
    }

    private static String unschedulable(String metadata, String agent, String message) {
        String status = "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: \""
                + message + "\"}]";
        return pod(metadata, APP + agent, status).diagnosis(Kind.UNSCHEDULABLE).orElseThrow();
    }

    @Test
    void jobPodIsWarnedThatRestartsCountOnlyUnderRestartPolicyOnFailure() {
        String job = ", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: j}]";
        String spec = APP + RESTARTING_AGENT + ", restartPolicy: ";
        assertThat(pod(job, spec + "OnFailure", "").diagnosis(Kind.COUNTED_RESTARTS))
                .isPresent();
        assertThat(pod(job, spec + "Never", "").diagnoses()).isEmpty();
    }

    @Test
    void podGetsADiagnosisWhenItsAgentLowersTheQosClass() {
        String sized = "containers: [{name: app, resources: {limits: {cpu: '8', memory: 1Gi},"
                + " requests: {cpu: '8', memory: 1Gi}}}]";
        assertThat(pod("", sized + AGENT, "qosClass: Burstable").diagnosis(Kind.LOWER_QOS_CLASS))
                .isPresent();
        assertThat(pod("", sized + AGENT, "qosClass: Guaranteed").diagnoses()).isEmpty();
        assertThat(pod("", APP + AGENT, "qosClass: Burstable").diagnoses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {running: {}}                          |
            {}                                     | its agent's container has not started
            {waiting: {reason: ImagePullBackOff}}  | its agent's container has not started: ImagePullBackOff
            {waiting: {reason: not a reason}}      | its agent's container has not started
            {waiting: {reason: CrashLoopBackOff}}  | its agent's container has ended: CrashLoopBackOff
            {terminated: {exitCode: 1}}            | its agent's container has ended
            """)
    void scheduledPodGetsADiagnosisUnlessItsAgentRuns(String state, @Nullable String text) {
        String status = "initContainerStatuses: [{name: fusebox-agent, state: " + state + "}]";

        assertThat(pod("", "nodeName: n1, " + APP + AGENT, status).diagnosis(Kind.AGENT_NOT_RUNNING))
                .isEqualTo(Optional.ofNullable(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fusebox-run | livenessProbe: {failureThreshold: 3, periodSeconds: 3}   | 9
            fusebox-run | livenessProbe: {}                                        | 30
            fusebox-run | livenessProbe: {failureThreshold: 60, periodSeconds: 10} |
            fusebox-run | startupProbe: {}, readinessProbe: {}                     |
            fusebox-run | livenessProbe: {httpGet: {path: /healthz, port: 7118}}   |
            fusebox-run | livenessProbe: {httpGet: {path: /healthz, port: 8080}}   | 30
            python      | livenessProbe: {}                                        |
            """)
    void podIsWarnedOfALivenessProbeThatARestartByFuseboxRunWouldFail(
            String program, String probes, @Nullable Integer seconds) {
        String spec = "containers: [{name: serve, command: [/bin/" + program + ", x], " + probes + "}]" + AGENT;

        Optional<String> warning = pod("", spec, "").diagnosis(Kind.LIVENESS_PROBE);

        if (seconds == null) {
            assertThat(warning).isEmpty();
        } else {
            assertThat(warning.orElseThrow()).contains("container serve", seconds + " s", "without fusebox-run");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcpSocket: {port: 8080}                                          | 40   | 8080 | ''
            httpGet: {port: api, path: health}, periodSeconds: 2             | 8    | 8000 | /health
            httpGet: {port: unknown}, timeoutSeconds: 20                     | 80   | 0    | /
            httpGet: {port: 443, scheme: HTTPS}                              | 40   | 0    | ''
            exec: {command: [ready]}, failureThreshold: 2147483647           | 3600 | 0    | ''
            """)
    void readinessProbeOfAWrappedServerIsReadAsFarAsTheAgentCanRepeatIt(
            String probe, int staleSeconds, int port, String path) {
        String spec = "containers: [{name: serve, command: [fusebox-run, x], env: [{name: FUSEBOX_RUN_OPTIONS}],"
                + " ports: [{name: api, containerPort: 8000}], readinessProbe: {" + probe + "}}]" + AGENT;
        assertThat(pod("", spec, "").command().wrapped().orElseThrow().readinessProbe())
                .hasValue(ServerProbe.newBuilder()
                        .setStaleSeconds(staleSeconds)
                        .setPort(port)
                        .setPath(path)
                        .build());
    }
}
