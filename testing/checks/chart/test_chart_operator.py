#!/bin/sh
# Checks the chart with the real helm: lint, what templates give for several values, and what the schema refuses.
# Prints one line per failed check and, last, "N passed, N failed".
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
cd "$root"
chart=helm/fusebox
passed=0
failed=0
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
digest=sha256:$(printf '%064d' 7)

verdict() { # NAME STATUS
  if [ "$2" -eq 0 ]; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "FAILED $1" >&2
    tail -20 "$scratch/said" | sed 's/^/    /' >&2
  fi
}

render() {
  tools/helm template fusebox "$chart" --namespace fusebox-system "$@" >"$scratch/said" 2>&1
}

# Extended regular expressions on the rendered lines.
gives() { # NAME PATTERN VALUES...
  name=$1 pattern=$2
  shift 2
  status=0
  render "$@" && grep -Eq -- "$pattern" "$scratch/said" || status=1
  verdict "$name" "$status"
}

gives_not() { # NAME PATTERN VALUES...
  name=$1 pattern=$2
  shift 2
  status=1
  if render "$@"; then grep -Eq -- "$pattern" "$scratch/said" || status=0; fi
  verdict "$name" "$status"
}

refuses() { # NAME WORDS-OF-THE-MESSAGE VALUES...
  name=$1 words=$2
  shift 2
  status=1
  if ! render "$@"; then grep -Fq -- "$words" "$scratch/said" && status=0; fi
  verdict "$name" "$status"
}

status=0
tools/helm lint "$chart" --strict >"$scratch/said" 2>&1 || status=1
verdict "lint" "$status"
status=0
tools/generate --check >"$scratch/said" 2>&1 || status=1
verdict "nothing derived has drifted" "$status"
status=0
grep 'restartPolicy: RecreateGroupOnPodRestart$' deploy/samples/leaderworkerset.yaml >"$scratch/said" || status=1
verdict "the sample LeaderWorkerSet restarts its group, because the operator leaves that to it" "$status"

gives "the operator's image comes from the chart's version" ' image: fusebox/operator:0\.2\.0$'
gives "registry and tag are used" ' image: r\.example/fusebox/operator:7$' --set image.registry=r.example --set-string image.tag=7
gives "a digest wins over the tag" " image: fusebox/operator@$digest\$" --set image.digest="$digest" --set image.tag=x
gives "the sidecar takes the agent's image" ' image: r\.example/a@'"$digest"'$' --set agentImage.registry=r.example --set agentImage.repository=a --set agentImage.digest="$digest"
gives "the sidecar finds the operator of its release" '--operator=fusebox-operator\.fusebox-system\.svc:7443'
gives_not "agents listen for each other where they always do" '--peer-port'
gives "or elsewhere" '--peer-port=17946$' --set agent.peerPort=17946
gives "and the container says so" 'name: fusebox-peers, containerPort: 17946' --set agent.peerPort=17946
gives "the agent's request can be set" '^ +cpu: 100m$' --set agent.resources.requests.cpu=100m
gives "and its limits" '^ +memory: 200Mi$' --set agent.resources.limits.memory=200Mi
gives "the agent's exit code restarts the pod's containers" 'action: RestartAllContainers' --kube-version 1.36.0
gives "also on a build of a vendor" 'values: \[88\]' --kube-version v1.37.2-gke.1
gives "of which the agent knows" '--restart-in-place$' --kube-version 1.36.0
gives_not "unless nodes are older" 'RestartAllContainers|--restart-in-place' --kube-version 1.36.0 --set agent.restartInPlace=false
gives "or always" 'action: RestartAllContainers' --kube-version 1.35.9 --set agent.restartInPlace=true
gives_not "on an older cluster it does not" 'RestartAllContainers' --kube-version 1.35.9
gives_not "and the agent does not count on it" '^ *- --restart-in-place' --kube-version 1.35.9
gives "the agent hears in its own container that the pod ends" 'command: \[/fusebox/bin/fusebox-run, --prestop\]'
gives "and believes it of no other" '^ +- --local-prestop$'
gives_not "clients of the first releases may ask the agent" '--require-client-header'
gives "unless they shall not" '^ +- --require-client-header$' --set agent.requireClientHeader=true
gives "the application's API token is not shown to the agent" 'mountPath: /var/run/secrets/kubernetes\.io/serviceaccount, readOnly: true' --show-only templates/sidecar.yaml
gives_not "the operator names no user ID" 'runAs(User|Group)' --show-only templates/deployment.yaml
gives "and runs on Linux nodes" 'kubernetes.io/os: linux' --show-only templates/deployment.yaml
gives "the snippet names one, for pods that run as root" 'runAsUser: 65532' --show-only templates/sidecar.yaml
gives_not "but not on OpenShift" 'runAs(User|Group):' --api-versions security.openshift.io/v1
gives_not "or on demand" 'runAs(User|Group):' --set openShift=true
gives_not "the agent has no probe or hook that Istio would redirect" 'httpGet|tcpSocket|grpc:' --show-only templates/sidecar.yaml
gives "the snippet's volumes do not hold a node" 'safe-to-evict-local-volumes: fusebox-state,fusebox-files$' --show-only templates/sidecar.yaml
gives "there is a snippet for Guaranteed pods" 'cpu: 700m$' --set agent.cpuLimit=700m --show-only templates/sidecar.yaml
refuses "a CPU limit that is none" "at '/agent/cpuLimit'" --set agent.cpuLimit=fast
gives "the leader's Lease has priority" '^kind: FlowSchema$'
gives_not "where the chart may create cluster-wide objects" '^kind: FlowSchema$' --set 'watchNamespaces={team-a},nodeFacts.enabled=false'
gives "events about nodes may be written with watchNamespaces" '^  namespace: default$' --set 'watchNamespaces={team-a},nodeActions.enabled=true'
gives "the definition stays on uninstall" 'helm.sh/resource-policy: keep'
gives_not "unless it shall not" 'resource-policy' --set crds.keep=false
gives_not "no definition on demand" 'kind: CustomResourceDefinition' --set crds.enabled=false
gives "rights are cluster-wide by default" '^kind: ClusterRoleBinding'
gives "or in the watched namespaces only" '^  namespace: team-a$' --set 'watchNamespaces={team-a,team-b}'
gives_not "and nowhere else" '^kind: ClusterRoleBinding' --set 'watchNamespaces={team-a,team-b},nodeFacts.enabled=false'
gives "of which the operator knows" '--watch-namespaces=team-a,team-b' --set 'watchNamespaces={team-a,team-b}'
gives_not "no rule has a wildcard" "(apiGroups|resources|verbs): .*\*"
gives_not "no rule reads secrets but the operator's own" 'resources: .*secrets' --set identity.enabled=false
gives "nodes are read" 'resources: \[nodes\]'
gives_not "unless they shall not be" 'resources: \[nodes\]|kube-node-lease' --set nodeFacts.enabled=false
gives_not "and never written" 'node-actions'
gives "unless that is asked for" 'node-actions' --set nodeActions.enabled=true
gives "templates of fencing operators are used on demand" 'resources: \[fencetemplates\]' --set 'nodeActions.templates={fencetemplates.fence.example}'
gives "and what is made of them is taken back" 'resources: \[fences\]' --set 'nodeActions.templates={fencetemplates.fence.example}'
gives_not "pods are neither evicted nor deleted" 'pods/eviction|pods/status|verbs: \[delete\]'
gives "unless that is asked for" 'resources: \[pods/eviction\]' --set podActions.enabled=true
gives "and its account may change little of a pod's status" 'resources: \[pods/status\]$' --set podActions.enabled=true --show-only templates/admission.yaml
gives_not "where the chart may set up what holds in the whole cluster" '^kind: ValidatingAdmissionPolicy' --set 'watchNamespaces={team-a},podActions.enabled=true,nodeFacts.enabled=false'
gives "in the watched namespaces alone" '^kind: Role$' --set 'watchNamespaces={team-a},podActions.enabled=true,nodeFacts.enabled=false'
gives "Leases of nodes are read where they are" 'namespace: kube-node-lease'
gives "the operator's account may change little of a node" '^kind: ValidatingAdmissionPolicy$' --set nodeActions.enabled=true
gives_not "groups of all namespaces may ask for that" '--node-action-namespaces' --set nodeActions.enabled=true
gives "or those of some" '--node-action-namespaces=team-a,team-b$' --set 'nodeActions.enabled=true,nodeActions.namespaces={team-a,team-b}'
gives "and shared on demand" 'namespace: medik8s-leases' --set nodeActions.sharedLeases=true
gives_not "and not otherwise" 'namespace: medik8s-leases' --set nodeActions.enabled=true
gives "certificates need one right in the cluster" 'resources: \[tokenreviews\]'
gives_not "and none without them" 'tokenreviews|resources: .*secrets' --set identity.enabled=false
gives "agents learn by a ConfigMap that there are none" 'resourceNames: \[fusebox-authorities\]' --set identity.enabled=false
gives "and one Secret alone is read" '^  resourceNames: \[fusebox-authorities\]'
gives "the agent gets its token" 'audience: fusebox\.dev'
gives_not "and is not told to do without" '^ +- --insecure$' --set insecure=false
refuses "nobody could attach" 'set identity.enabled or insecure' --set identity.enabled=false,insecure=false
gives "metrics are for those who may read them, on demand" 'resources: \[subjectaccessreviews\]' --set metrics.authorization=true
gives "new pods get the agent by a label" '^kind: MutatingAdmissionPolicy$' --kube-version 1.36.0
gives_not "where the API server can do that" '^kind: MutatingAdmissionPolicy$' --kube-version 1.35.0
gives_not "and it may be switched off" '^kind: MutatingAdmissionPolicy$' --kube-version 1.36.0 --set injection=off
gives "the operator is scraped on demand" '^kind: ServiceMonitor$' --set monitoring.serviceMonitor=true
gives "and the agents" 'port: fusebox-health$' --set monitoring.podMonitor=true
gives "and Grafana finds a dashboard" 'grafana_dashboard: "1"$' --set monitoring.dashboard=true
gives "and alerts are there" 'alert: FuseboxNodeHeld$' --set monitoring.rules=true
# Without an installation: Debian's package starts a server.
promtool=$(command -v promtool || true)
if [ -z "$promtool" ] && command -v dpkg-deb >/dev/null && (cd "$scratch" && apt-get download prometheus && dpkg-deb -x prometheus_*.deb prometheus) >/dev/null 2>&1; then
  promtool=$scratch/prometheus/usr/bin/promtool
fi
if [ -n "$promtool" ]; then
  status=0
  "$promtool" test rules helm/alerts-test.yaml >"$scratch/said" 2>&1 || status=1
  verdict "each alert fires in its trouble, and none in ordinary life" "$status"
else
  echo "skipped: the alerts: promtool is missing" >&2
fi
gives "two replicas by default" '^  replicas: 2$'
gives "one after the other" 'type: RollingUpdate'
gives "not on one node if there are others" 'topologyKey: kubernetes.io/hostname'
gives_not "they elect a leader" '--no-leader-election'
gives "unless a single one shall not" '--no-leader-election' --set replicas=1,leaderElection=false
gives "which ends before its successor starts" 'type: Recreate$' --set replicas=1,leaderElection=false
gives_not "and has no surge" 'rollingUpdate' --set replicas=1,leaderElection=false
gives "a priority class reaches the pod" 'priorityClassName: "high"$' --set priorityClassName=high
gives_not "and there is none by default" 'priorityClassName'
gives "the operator learns its memory limit" 'name: FUSEBOX_OPERATOR_MEMORY_MIB$'
gives_not "but not the node's memory if it has no limit" 'FUSEBOX_OPERATOR_MEMORY_MIB' --set resources.limits=null
gives "a disruption budget on demand" '^kind: PodDisruptionBudget' --set podDisruptionBudget.enabled=true
gives_not "and none else" '^kind: PodDisruptionBudget'
gives "metrics are offered" 'name: metrics, port: 9090'
gives_not "unless they shall not be" '9090' --set metrics.enabled=false
gives "a network policy on demand" '^kind: NetworkPolicy' --set networkPolicy.enabled=true
gives_not "and none else" '^kind: NetworkPolicy'
gives "tolerations reach the pod" 'key: dedicated' --set 'tolerations[0].key=dedicated,tolerations[0].operator=Exists'
gives "a node selector reaches the pod" 'pool: system' --set nodeSelector.pool=system
gives "affinity reaches the pod" 'weight: 7' --set 'affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight=7'
gives "pull secrets reach the service account" '- name: mine' --set 'imagePullSecrets[0].name=mine'
gives "extra objects are templates" "name: '?fusebox-extra" --set 'extraObjects[0].apiVersion=v1,extraObjects[0].kind=ConfigMap,extraObjects[0].metadata.name=\{\{ .Release.Name \}\}-extra'

refuses "a typo at the top" "additional properties 'replica' not allowed" --set replica=1
for parent in nodeActions podActions nodeFacts podDisruptionBudget image agent agentImage crds metrics networkPolicy resources affinity; do
  refuses "a typo below $parent" "at '/$parent': additional properties 'typo' not allowed" --set $parent.typo=true
done
refuses "a typo in a toleration" "additional properties 'efect' not allowed" --set 'tolerations[0].efect=NoSchedule'
refuses "a typo in a pull secret" "additional properties 'nam' not allowed" --set 'imagePullSecrets[0].nam=x'
refuses "two replicas without leader election" "at '/replicas': maximum: got 2, want 1" --set leaderElection=false
gives "values of the chart 0.1.0 are enough" '^kind: Deployment$' --set agent.cpuLimit=null,flowSchema=null,openShift=null,agent.requireClientHeader=null,nodeActions.namespaces=null,nodeActions.enabled=true,podActions.enabled=true
refuses "values of an older chart, in one line" "--reset-then-reuse-values" --set agent=null
refuses "a port that is none" "at '/agent/peerPort'" --set agent.peerPort=70000
refuses "a port that the agent needs itself" "at '/agent/peerPort'" --set agent.peerPort=7118
refuses "a digest that is none" "at '/image/digest'" --set image.digest=sha256:7
refuses "a template that is none" "at '/nodeActions/templates/0'" --set 'nodeActions.templates={fences.fence.example}'
refuses "a namespace that is none" "at '/watchNamespaces/0'" --set 'watchNamespaces={Team_A}'
refuses "a namespace for actions on nodes that is none" "at '/nodeActions/namespaces/0'" --set 'nodeActions.namespaces={Team_A}'
refuses "an extra object without a kind" "missing property 'kind'" --set 'extraObjects[0].apiVersion=v1,extraObjects[0].metadata.name=x'

echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
