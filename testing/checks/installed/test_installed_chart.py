#!/bin/sh
# Checks the chart, the sample and the images on the cluster that kubectl points to: install, the sample as a group, upgrade,
# uninstall and install again while the group lives on. It uses the namespaces fusebox-system and fusebox-demo and removes them.
# Needs the images there: eval "$(./fusebox cluster env)" && ./fusebox images && helm/check-on-cluster
# Prints one line per check and, last, "N passed, N failed".
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
cd "$root"
passed=0
failed=0
scratch=$(mktemp -d)

demo() {
  kubectl --namespace fusebox-demo "$@"
}

clean_up() {
  tools/helm uninstall fusebox --namespace fusebox-system --ignore-not-found --wait
  kubectl delete namespace fusebox-demo fusebox-system --ignore-not-found
  kubectl delete customresourcedefinition failuregroups.fusebox.dev --ignore-not-found
}

check() { # NAME COMMAND...
  name=$1
  shift
  if "$@" >"$scratch/said" 2>&1; then
    passed=$((passed + 1))
    echo "passed $name" >&2
  else
    failed=$((failed + 1))
    echo "FAILED $name" >&2
    tail -20 "$scratch/said" | sed 's/^/    /' >&2
  fi
}

install() {
  tools/helm upgrade --install fusebox helm/fusebox --namespace fusebox-system --create-namespace --wait --timeout 120s "$@"
}

label_restricted() {
  kubectl label namespace fusebox-system pod-security.kubernetes.io/enforce=restricted --overwrite
}

intact() {
  demo wait failuregroup/trainer --for=condition=FuseIntact --timeout=60s
}

epoch() {
  demo get failuregroup trainer --output 'jsonpath={.status.epoch}'
}

# How many applications said so; each line names its pod.
told() { # EVENT
  demo logs --selector app=trainer --container app --prefix --tail=-1 --max-log-requests 20 | grep " told $1 " | cut -d ' ' -f 1 | sort -u | wc -l
}

six_are_told() { # EVENT
  tries=0
  while [ "$(told "$1")" -ne 6 ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || {
      echo "told $1: $(told "$1") of 6"
      return 1
    }
    sleep 1
  done
}

nobody_is_told() { # EVENT
  [ "$(told "$1")" -eq 0 ]
}

same_epoch() {
  now=$(epoch)
  echo "epoch $now, was $first_epoch"
  [ "$now" = "$first_epoch" ]
}

notes_patch_fits() {
  demo create deployment plain --image=fusebox/sample:0.3.0 --replicas=0 &&
    kubectl --namespace fusebox-system get configmap fusebox-sidecar --output 'jsonpath={.data.sidecar\.yaml}' >"$scratch/sidecar.yaml" &&
    demo patch deployment plain --patch-file "$scratch/sidecar.yaml" &&
    demo get deployment plain --output 'jsonpath={.spec.template.spec.initContainers[*].name}' | grep -x fusebox-agent
}

plugin_sees_six() {
  deploy/kubectl-fusebox matrix trainer --namespace fusebox-demo >"$scratch/matrix"
  cat "$scratch/matrix"
  [ "$(grep -c '^trainer-.* 6 *0 *0$' "$scratch/matrix")" -eq 6 ]
}

plugin_pauses() {
  deploy/kubectl-fusebox pause trainer -n fusebox-demo --reason 'Kim "looks"' &&
    [ "$(demo get failuregroup trainer --output 'jsonpath={.spec.remediation.pauseRequests[0]}')" = 'Kim "looks"' ] &&
    deploy/kubectl-fusebox resume trainer -n fusebox-demo &&
    [ "$(demo get failuregroup trainer --output 'jsonpath={.spec.remediation.pauseRequests}')" = '[]' ] &&
    deploy/kubectl-fusebox pause --all --reason everybody &&
    deploy/kubectl-fusebox pause --all --reason everybody &&
    demo get failuregroup trainer --output 'jsonpath={.metadata.managedFields[*].manager}' | grep -w fusebox-pause &&
    [ "$(demo get failuregroup trainer --output 'jsonpath={.spec.remediation.pauseRequests[0]}')" = everybody ] &&
    demo annotate --overwrite failuregroup trainer fusebox.dev/resume=before &&
    deploy/kubectl-fusebox resume --all &&
    [ "$(demo get failuregroup trainer --output 'jsonpath={.spec.remediation.pauseRequests}')" = '[]' ] &&
    [ "$(demo get failuregroup trainer --output 'jsonpath={.metadata.annotations.fusebox\.dev/resume}')" = before ] &&
    deploy/kubectl-fusebox status && deploy/kubectl-fusebox why trainer -n fusebox-demo
}

refuses_no_selector() {
  ! printf '%s\n' 'apiVersion: fusebox.dev/v1alpha1' 'kind: FailureGroup' 'metadata: {name: bad, namespace: fusebox-demo}' 'spec: {minMembers: 2}' |
    kubectl apply --filename - 2>"$scratch/refusal" && cat "$scratch/refusal" && grep -q 'spec.selector' "$scratch/refusal"
}

definition_and_group_stay() {
  kubectl get customresourcedefinition failuregroups.fusebox.dev && demo get failuregroup trainer
}

operator_may_not() { # VERB RESOURCE
  [ "$(kubectl auth can-i "$1" "$2" --as=system:serviceaccount:fusebox-system:fusebox-operator --all-namespaces)" = no ]
}

as_operator() { # COMMAND...
  kubectl --as=system:serviceaccount:fusebox-system:fusebox-operator "$@"
}

may_hold_a_node() {
  as_operator cordon "$node" && as_operator uncordon "$node"
}

# What a stolen account would do with the right to patch nodes.
may_not_otherwise_change_a_node() {
  for change in "label node $node stolen=yes" "annotate node $node stolen=yes" "taint node $node stolen=yes:NoExecute"; do
    # shellcheck disable=SC2086 # several words
    ! as_operator $change || return 1
  done
}

# The containers of a pod with the label fusebox.dev/inject: "true", as the API server would store it.
labelled_pod() { # FIELDS [METADATA]
  printf '{apiVersion: v1, kind: Pod, metadata: {name: try, labels: {fusebox.dev/inject: "true"}%s}, spec: {%s}}' "${2-}" "$1" |
    kubectl create --namespace default --dry-run=server --filename - \
      --output 'jsonpath={range .spec.initContainers[*]}{.name}: {.resources} {.volumeMounts}{"\n"}{end}{range .spec.containers[*]}{.name}: {.volumeMounts}{"\n"}{end}' >"$scratch/pod" &&
    cat "$scratch/pod"
}

gets_agent() { # FIELDS
  labelled_pod "$@" && grep -q '^fusebox-agent: ' "$scratch/pod" && grep -q '^app: .*"/var/run/fusebox"' "$scratch/pod"
}

stays_as_it_is() { # FIELDS [METADATA]
  labelled_pod "$@" && ! grep -q 'fusebox-agent: {\|/var/run/fusebox' "$scratch/pod"
}

# Of the agent's mounts, that of the path at which applications find their token.
agent_sees_no_token() {
  labelled_pod "$app" && grep '^app: ' "$scratch/pod" | grep -q '/var/run/secrets/kubernetes.io/serviceaccount","name":"kube-api-access' &&
    ! grep '^fusebox-agent: ' "$scratch/pod" | grep kube-api-access
}

status_patch() { # PATCH
  as_operator --namespace fusebox-demo patch "$pod" --subresource=status --type=strategic --patch "$1"
}

# As before the operator deletes a pod.
may_mark_a_pod() {
  status_patch '{"status": {"conditions": [{"type": "DisruptionTarget", "status": "True", "reason": "FuseboxRemediation"}]}}'
}

# What a stolen account would do with the right to patch the status of pods.
may_not_otherwise_change_a_status() {
  # shellcheck disable=SC2016 # $patch is a word of Kubernetes
  for change in '{"status": {"podIP": "198.51.100.7", "podIPs": [{"$patch": "replace"}, {"ip": "198.51.100.7"}]}}' '{"status": {"phase": "Failed"}}' '{"status": {"message": "x"}}' \
    '{"status": {"conditions": [{"type": "Ready", "status": "False"}]}}' '{"metadata": {"labels": {"app": "other"}}}' '{"metadata": {"annotations": {"x": "y"}}}' \
    '{"metadata": {"finalizers": ["x.example/y"]}}'; do
    echo "$change"
    status_patch "$change" 2>&1 | grep 'denied request: the operator may change' || return 1
  done
}

# shellcheck disable=SC2154 # status
trap 'status=$?; clean_up >/dev/null 2>&1 || true; rm -rf "$scratch"; exit $status' EXIT
trap 'exit 130' INT TERM
clean_up >/dev/null 2>&1

check "the chart installs and its operator gets ready" install
check "its namespace may demand restricted pods" label_restricted
for pair in "get secrets" "create pods" "delete pods" "create pods/eviction" "patch nodes" "delete failuregroups"; do
  # shellcheck disable=SC2086 # two words on purpose
  check "the operator may not $pair" operator_may_not $pair
done
check "the sample applies in a namespace that demands restricted pods" kubectl apply --filename deploy/samples/trainer.yaml
check "all its pods run" demo rollout status deployment/trainer --timeout=120s
check "the fuse is intact" intact
check "every application is told so" six_are_told fuse-intact
check "the plugin finds the cluster ready" deploy/kubectl-fusebox check
check "and six agents that see all" plugin_sees_six
check "it pauses a group and lets it go on" plugin_pauses
check "the sidecar of the notes fits a deployment" notes_patch_fits
check "a group without a selector is refused by name" refuses_no_selector
if kubectl get mutatingadmissionpolicies >/dev/null 2>&1; then
  app='containers: [{name: app, image: app}]'
  sized='containers: [{name: app, image: app, resources: {requests: {cpu: "1", memory: 1Gi}}}]'
  mount='volumeMounts: [{name: fusebox-files, mountPath: /var/run/fusebox}]'
  volumes='volumes: [{name: fusebox-state, emptyDir: {}}, {name: fusebox-files, emptyDir: {}}]'
  check "a pod gets the agent by its label" gets_agent "$app"
  check "which does not see the application's token" agent_sees_no_token
  check "also one with resources as a whole" gets_agent "resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 2, memory: 1Gi}}, $sized"
  check "and one that kept the volumes of a snippet" gets_agent "containers: [{name: app, image: app, $mount}], $volumes"
  check "a pod with such a container of its own stays as it is" stays_as_it_is 'containers: [{name: fusebox-agent, image: agent}]'
  check "a Windows pod does, too" stays_as_it_is "os: {name: windows}, $app"
  check "and one that selects such nodes" stays_as_it_is "nodeSelector: {kubernetes.io/os: windows}, $app"
  check "and the mirror of a static pod" stays_as_it_is "nodeName: none, $app" ', annotations: {kubernetes.io/config.mirror: x}'
fi
first_epoch=$(epoch)
kubectl --namespace fusebox-system scale deployment/fusebox-operator --replicas=0 >&2
check "an upgrade brings back an operator that was scaled to 0" install --force-conflicts
check "an upgrade replaces the operator" install --set resources.requests.cpu=60m --set metrics.enabled=false
check "the fuse is intact after the upgrade" intact
check "and in the same epoch" same_epoch
check "an upgrade lets it act on nodes and pods" install --set nodeActions.enabled=true,podActions.enabled=true
node=$(kubectl get nodes --output 'jsonpath={.items[0].metadata.name}')
check "the operator may hold a node" may_hold_a_node
check "and change nothing else of it" may_not_otherwise_change_a_node
pod=$(demo get pods --selector app=trainer --output name | head -1)
# kubectl reads before it patches.
demo create role reader --verb=get --resource=pods/status >&2
demo create rolebinding reader --role=reader --serviceaccount=fusebox-system:fusebox-operator >&2
check "it may mark a pod" may_mark_a_pod
check "and change nothing else of its status" may_not_otherwise_change_a_status
check "uninstalling works" tools/helm uninstall fusebox --namespace fusebox-system --wait
check "definition and group stay" definition_and_group_stay
check "installing again takes them over" install
check "the fuse is intact under the new operator" intact
check "and still in the same epoch" same_epoch
check "nobody was told of a burn" nobody_is_told fuse-burnt

echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
