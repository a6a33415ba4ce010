package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodReaderTest {
    private static final String RUNNING = "state: {running: {}}";

    private static PodFact pod(String metadata, String containers, String initContainers, String conditions) {
        return PodReader.fact(
                Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u%s}
                spec:
                  nodeName: n1
                  containers: [{name: app}, {name: side}]
                  initContainers:
                  - {name: fusebox-agent, restartPolicy: Always}
                  - {name: proxy, restartPolicy: Always}
                  - {name: prepare}
                status:
                  phase: Running
                  podIP: 198.19.1.2
                  conditions: [%s]
                  containerStatuses: [%s]
                  initContainerStatuses: [%s]
                """.formatted(metadata, conditions, containers, initContainers), Pod.class));
    }

    private static PodFact of(String metadata) {
        return pod(metadata, "", "", "");
    }

    private static PodFact.Containers containers(String containers, String initContainers) {
        return withStageOnly(pod("", containers, initContainers, "").containers());
    }

    /** StartReaderTest and RerunReaderTest have the rest of a start. */
    private static PodFact.Containers withStageOnly(PodFact.Containers all) {
        ContainerStart start =
                new ContainerStart(all.start().stage(), Optional.empty(), 0, false, true, false, Optional.empty());
        return new PodFact.Containers(
                all.terminated(),
                all.comingBack(),
                all.restarts(),
                all.failure(),
                all.mayFinish(),
                all.unhealthyDevice(),
                start);
    }

    private static PodFact.Containers down(int restarts) {
        ContainerStart start = new ContainerStart(
                ContainerStart.Stage.DOWN, Optional.empty(), 0, false, true, false, Optional.empty());
        return new PodFact.Containers(true, OptionalInt.of(restarts), restarts, "", false, false, start);
    }

    @Test
    void podReaderReadsNodeAddressAgentAndRunningState() {
        PodFact pod = of("");
        assertThat(pod.node()).isEqualTo("n1");
        assertThat(pod.address()).isEqualTo("198.19.1.2");
        assertThat(pod.injected()).isTrue();
        assertThat(pod.running()).isTrue();
        assertThat(pod.live()).isTrue();
    }

    @Test
    void podCountsAsEvictedByTheEvictionApiButNotByTheTaintManager() {
        String by = "{type: DisruptionTarget, status: 'True', reason: %s}";
        assertThat(pod("", "", "", by.formatted("EvictionByEvictionAPI")).evicted())
                .isTrue();
        assertThat(pod("", "", "", by.formatted("DeletionByTaintManager")).evicted())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"Unhealthy, true", "Healthy, false", "Unknown, false", "null, false"})
    void deviceCountsAsUnhealthyOnlyWhenTheKubeletSaysSo(String health, boolean expected) {
        String devices = "allocatedResourcesStatus: [{name: 'claim:none'}, {name: example.com/gpu, resources:"
                + " [{resourceID: a, health: Healthy}, {resourceID: b, health: " + health + "}]}]";
        assertThat(containers("{name: app, " + devices + "}", "").unhealthyDevice())
                .isEqualTo(expected);
        assertThat(containers("", "{name: proxy, " + devices + "}").unhealthyDevice())
                .isEqualTo(expected);
    }

    @Test
    void podsPeerPortComesFromTheAgentContainersNamedPort() {
        assertThat(of("").peerAddress()).isEqualTo("198.19.1.2:7946");
        Pod elsewhere = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  containers: [{name: app, ports: [{name: fusebox-peers, containerPort: 1}]}]
                  initContainers:
                  - name: fusebox-agent
                    ports: [{name: fusebox-health, containerPort: 7118}, {name: fusebox-peers, containerPort: 17946}]
                status: {podIP: 198.19.1.2}
                """, Pod.class);
        assertThat(PodReader.fact(elsewhere).peerAddress()).isEqualTo("198.19.1.2:17946");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a token and a place for it       | --operator=o:7443             | mine  | fusebox.dev | true
            told to do without               | --operator=o:7443, --insecure | mine  | fusebox.dev | false
            a token that it does not see     | --operator=o:7443             | other | fusebox.dev | false
            a token for something else       | --operator=o:7443             | mine  | vault       | false
            """)
    void podUsesTlsOnlyIfItsAgentMountsAFuseboxTokenAndIsNotInsecure(
            String what, String arguments, String mounted, String audience, boolean can) {
        Pod pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  containers: [{name: app}]
                  initContainers:
                  - {name: fusebox-agent, args: [%s], volumeMounts: [{name: %s, mountPath: /i}, {name: state, mountPath: /s}]}
                  volumes:
                  - {name: state, emptyDir: {}}
                  - name: mine
                    projected:
                      sources:
                      - configMap: {name: fusebox-authorities, optional: true}
                      - serviceAccountToken: {audience: %s, path: token}
                """.formatted(arguments, mounted, audience), Pod.class);
        assertThat(PodReader.fact(pod).peerTls()).as(what).isEqualTo(can);
        assertThat(PodReader.demandingCertificate(PodReader.fact(pod)).diagnosis(PodDiagnosis.Kind.NO_CERTIFICATE))
                .as(what)
                .matches(diagnosis -> diagnosis.isEmpty() == can);
    }

    @Test
    void podWithoutAStatusHasNoAddressAndIsNotRunning() {
        Pod bare = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec: {containers: [{name: app}]}
                """, Pod.class);
        PodFact pod = PodReader.fact(bare);
        assertThat(pod.address()).isEmpty();
        assertThat(pod.ready()).isEqualTo(ConditionStatus.UNKNOWN);
        assertThat(pod.containers()).isEqualTo(PodFact.Containers.RUNNING);
        assertThat(pod.running()).isFalse();
    }

    @Test
    void podReadinessFollowsTheReadyConditionAndIsUnknownWithoutIt() {
        assertThat(pod("", "", "", "{type: Ready, status: 'True'}").ready()).isEqualTo(ConditionStatus.TRUE);
        assertThat(pod("", "", "", "{type: Ready, status: 'False'}").ready()).isEqualTo(ConditionStatus.FALSE);
        assertThat(pod("", "", "", "{type: Initialized, status: 'True'}").ready())
                .isEqualTo(ConditionStatus.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: [/var/run/fusebox/bin/fusebox-run, --, python]  | true
            args: [fusebox-run, python]                              | true
            command: [sh, -c, "pip install x; exec fusebox-run x"]   | true
            command: [python, --name=fusebox-run-1]                  | false
            """)
    void commandRunsInTheContainerThatNamesTheSupervisorOrElseInTheFirst(String second, boolean supervised) {
        Pod pod = Serialization.unmarshal("""
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  containers: [{name: app}, {name: side, %s}]
                status:
                  containerStatuses: [{name: app, state: {waiting: {}}}, {name: side, state: {running: {}}}]
                """.formatted(second), Pod.class);

        assertThat(PodReader.fact(pod).command())
                .usingRecursiveComparison()
                .ignoringFields("options")
                .isEqualTo(new CommandFact(supervised, supervised, false, Optional.empty()));
    }

    @Test
    void podReaderReadsTheDeadlineAndGracePeriodOfADeletion() {
        PodFact pod = of(", deletionTimestamp: '2026-01-01T00:01:00Z', deletionGracePeriodSeconds: 60");

        assertThat(pod.command().deletion())
                .contains(new CommandFact.Deletion(Instant.parse("2026-01-01T00:01:00Z"), 60));
    }

    @Test
    void exitedContainerCountsAsTerminatedAlsoDuringItsBackOff() {
        assertThat(containers("{name: app, restartCount: 0, state: {terminated: {exitCode: 3}}}", ""))
                .isEqualTo(down(0));
        assertThat(containers(
                        "{name: app, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3}}}",
                        ""))
                .isEqualTo(down(4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restartPolicy: Always    | ''                      | 0 | true
            restartPolicy: OnFailure | ''                      | 1 | true
            restartPolicy: OnFailure | ''                      | 0 | false
            restartPolicy: Never     | ''                      | 1 | false
            restartPolicy: Never     | restartPolicy: Always   | 0 | true
            restartPolicy: Always    | restartPolicy: Never    | 1 | false
            restartPolicy: Never     | 'restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]' | 42 | true
            restartPolicy: Never     | 'restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]' | 1 | false
            restartPolicy: Never     | 'restartPolicyRules: [{action: Restart, exitCodes: {operator: NotIn, values: [1]}}]' | 42 | true
            """)
    void restartPolicyAndRulesDecideWhetherAnExitedContainerComesBack(
            String ofPod, String ofContainer, int exitCode, boolean comesBack) {
        Pod pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  %s
                  containers: [{name: app, %s}]
                status: {containerStatuses: [{name: app, state: {terminated: {exitCode: %d}}}]}
                """.formatted(ofPod, ofContainer, exitCode), Pod.class);
        assertThat(PodReader.fact(pod).containers().comingBack().isPresent()).isEqualTo(comesBack);
    }

    @ParameterizedTest
    @CsvSource({"Always, false", "OnFailure, true", "Never, true"})
    void podMayFinishOnlyIfItsRestartPolicyIsNotAlways(String restartPolicy, boolean mayFinish) {
        Pod pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  restartPolicy: %s
                  containers: [{name: app}]
                  initContainers: [{name: fusebox-agent, restartPolicy: Always}]
                """.formatted(restartPolicy), Pod.class);
        assertThat(PodReader.fact(pod).containers().mayFinish()).isEqualTo(mayFinish);
    }

    @Test
    void restartedContainerThatRunsAgainIsNotTerminatedButKeepsItsRestartCount() {
        assertThat(containers(
                        "{name: app, restartCount: 1, %s, lastState: {terminated: {exitCode: 3}}}".formatted(RUNNING),
                        ""))
                .isEqualTo(new PodFact.Containers(false, OptionalInt.empty(), 1, "", false));
    }

    @Test
    void sidecarRestartsDoNotCountAsApplicationRestarts() {
        String helper = "{name: side, restartCount: 7, state: {terminated: {exitCode: 1}}}";
        String proxy = "{name: proxy, restartCount: 2, %s}".formatted(RUNNING);
        String application = "{name: app, restartCount: 1, %s}".formatted(RUNNING);
        assertThat(containers(application + ", " + helper, proxy))
                .isEqualTo(new PodFact.Containers(false, OptionalInt.of(7), 1, "", false, false, down(7).start()));
        assertThat(withStageOnly(pod(
                                ", annotations: {kubectl.kubernetes.io/default-container: side}",
                                application + ", " + helper,
                                "",
                                "")
                        .containers()))
                .as("its owner says that it is the application")
                .isEqualTo(down(7));
    }

    @Test
    void exitedAgentContainerCountsAsComingBackButNotAsAnApplicationRestart() {
        assertThat(containers(
                        "{name: app, restartCount: 1, %s}".formatted(RUNNING),
                        "{name: fusebox-agent, restartCount: 7, state: {terminated: {exitCode: 88}}}"))
                .isEqualTo(new PodFact.Containers(false, OptionalInt.of(7), 1, "", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            phase: Running                   | 'reason: Completed, exitCode: 0'   | ''
            phase: Running                   | 'reason: OOMKilled, exitCode: 137' | 'app OOMKilled, exit code 137'
            phase: Succeeded                 | 'exitCode: 0'                      | ''
            phase: Failed                    | 'exitCode: 3'                      | 'app Error, exit code 3'
            'phase: Failed, reason: Evicted' | 'exitCode: 137'                    | 'Evicted'
            """)
    void podIsFinishedOnceItsApplicationExitsAndAFailedExitIsDescribed(String status, String end, String failure) {
        PodFact pod =
                PodReader.fact(Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  restartPolicy: Never
                  containers: [{name: app}]
                  initContainers: [{name: fusebox-agent, restartPolicy: Always}]
                status:
                  %s
                  containerStatuses: [{name: app, state: {terminated: {%s}}}]
                  initContainerStatuses: [{name: fusebox-agent, state: {running: {}}}]
                """.formatted(status.replace(", ", "\n  "), end), Pod.class));
        assertThat(pod.finished()).isTrue();
        assertThat(pod.failure()).isEqualTo(failure);
    }

    @Test
    void podsOwnerIsTakenOnlyFromItsControllerReference() {
        assertThat(of("").owner()).isEqualTo(Owner.NONE);
        assertThat(of(", ownerReferences: [{apiVersion: v1, kind: Node, name: x, uid: o}]")
                        .owner())
                .isEqualTo(Owner.NONE);
        assertThat(
                        of(", ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: x, uid: o, controller: true}]")
                                .owner())
                .isEqualTo(new Owner("apps/v1", "StatefulSet", "x", "o"));
    }

    @Test
    void podsOwnerIsTheDeploymentIfItsReplicaSetNameEndsInTheTemplateHash() {
        String reference =
                "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: %s, uid: o, controller: true}]";
        assertThat(of(", labels: {pod-template-hash: 5f7}, " + reference.formatted("web-5f7"))
                        .owner())
                .isEqualTo(new Owner("apps/v1", "Deployment", "web", "o"));
        assertThat(of(", " + reference.formatted("web-5f7")).owner())
                .as("nobody says that this is a Deployment's")
                .isEqualTo(new Owner("apps/v1", "ReplicaSet", "web-5f7", "o"));
        assertThat(of(", labels: {pod-template-hash: 5f7}, " + reference.formatted("web-other"))
                        .owner())
                .isEqualTo(new Owner("apps/v1", "ReplicaSet", "web-other", "o"));
    }

    @Test
    void leaderWorkerSetAndJobSetOwnersAreRecognizedByPodLabels() {
        String set = "ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: o, controller: true}]";
        assertThat(of(", labels: {leaderworkerset.sigs.k8s.io/name: llm}, " + set)
                        .owner())
                .isEqualTo(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "llm", "o"));
        assertThat(of(", labels: {jobset.sigs.k8s.io/jobset-name: train}, " + set)
                        .owner())
                .isEqualTo(new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "train", "o"));
    }

    @Test
    void podOptsOutOfRepairsByALabelOrAnnotationSetToTrue() {
        assertThat(of("").excluded()).isFalse();
        assertThat(of(", labels: {fusebox.dev/exclude-from-remediation: 'true'}")
                        .excluded())
                .isTrue();
        assertThat(of(", annotations: {fusebox.dev/exclude-from-remediation: 'true'}")
                        .excluded())
                .isTrue();
        assertThat(of(", annotations: {fusebox.dev/exclude-from-remediation: 'false'}")
                        .excluded())
                .isFalse();
    }
}
