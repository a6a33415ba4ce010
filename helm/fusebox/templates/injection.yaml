{{- if include "fusebox.injects" . }}
{{- $name := printf "%s-injection" (include "fusebox.clusterwide" .) }}
{{- $pod := (fromYaml (include "fusebox.sidecar" .)).spec.template.spec }}
{{- $agent := omit (first $pod.initContainers) "resources" "restartPolicyRules" }}
{{- $_ := set $agent "args" (without $agent.args "--restart-in-place") }}
{{- $_ := set $agent "securityContext" (fromYaml (include "fusebox.restricted" .)) }}
{{- /* An image of another version may lack the hook's command, and a hook that fails ends the agent. */}}
{{- $version := include "fusebox.agentVersion" . }}
{{- $install := fromYaml (include "fusebox.installHook" .) }}
{{- $resources := .Values.agent.resources | default dict }}
{{- $guaranteed := fromYaml (include "fusebox.guaranteedResources" .) }}
{{- $limited := merge (deepCopy $resources) (dict "limits" (dict "cpu" $guaranteed.limits.cpu)) }}
{{- $inbound := printf "'%d,7118'" (int .Values.agent.peerPort) }}
{{- $outbound := printf "'%d,7443'" (int .Values.agent.peerPort) }}
{{- $mount := dict "name" "fusebox-files" "mountPath" "/var/run/fusebox" "readOnly" true }}
{{- $byGroup := include "fusebox.groupsByLabel" . }}
# Adds the agent to new pods that have one of the labels, or whose namespace has one, and wraps their command in the same
# patch. A pod whose agent comes from kubectl fusebox inject only gets the wrapper. If this fails, the pod starts unchanged.
apiVersion: {{ include "fusebox.injectionApi" $ }}
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector: {{- include "fusebox.injectedNamespaces" . | nindent 6 }}
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  # Any other agent may lack fusebox-run, or belong to a running job whose other pods are not wrapped.
  - name: has-no-agent-or-that-of-inject
    expression: >-
      !object.spec.containers.exists(c, c.name == 'fusebox-agent') &&
      (!object.spec.?initContainers.orValue([]).exists(c, c.name == 'fusebox-agent') ||
        object.metadata.?annotations[?'fusebox.dev/agent-from'].orValue('') == 'inject')
  - name: does-not-refuse
    expression: "!has(object.metadata.labels) || !('fusebox.dev/inject' in object.metadata.labels) || object.metadata.labels['fusebox.dev/inject'] != 'false'"
  variables:
  - name: ownerKinds
    expression: "object.metadata.?ownerReferences.orValue([]).map(owner, owner.kind)"
  - name: inJobSet
    expression: "object.metadata.?labels[?'jobset.sigs.k8s.io/jobset-name'].hasValue()"
  {{- include "fusebox.podVariables" . | nindent 2 }}
  - name: istio
    expression: >-
      ('istio-injection' in variables.namespaceLabels && variables.namespaceLabels['istio-injection'] == 'enabled') || 'istio.io/rev' in variables.namespaceLabels ||
      'istio.io/rev' in variables.labels || ('sidecar.istio.io/inject' in variables.labels && variables.labels['sidecar.istio.io/inject'] == 'true')
  - name: linkerd
    expression: >-
      'linkerd.io/inject' in variables.annotations ||
      (has(namespaceObject.metadata.annotations) && 'linkerd.io/inject' in namespaceObject.metadata.annotations)
  # Items to append to annotations that hold lists. The agent bypasses a mesh, whose proxy would answer for dead peers.
  - name: appended
    expression: >-
      [['cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes', 'fusebox-state,fusebox-files']] +
      (variables.istio ? [['traffic.sidecar.istio.io/excludeInboundPorts', {{ $inbound }}], ['traffic.sidecar.istio.io/excludeOutboundPorts', {{ $outbound }}]] : []) +
      (variables.linkerd ? [['config.linkerd.io/skip-inbound-ports', {{ $inbound }}], ['config.linkerd.io/skip-outbound-ports', {{ $outbound }}]] : [])
  - name: guaranteed
    expression: >-
      variables.containers.all(c, ['cpu', 'memory'].all(r, c.?resources.?limits[?r].hasValue() &&
        quantity(string(c.resources.limits[r])) == quantity(string(c.resources.?requests[?r].orValue(c.resources.limits[r])))))
  # The agent's resources depend on the pod's. With spec.resources it shares those, because its own could exceed them.
  # A Guaranteed pod stays Guaranteed. If every container has a CPU limit, a quota may require one for the agent too.
  - name: resources
    expression: >-
      size(variables.podLimits) + size(object.spec.?resources.?requests.orValue({})) > 0 ? {} :
      variables.guaranteed ? {{ include "fusebox.cel" $guaranteed }} :
      variables.containers.all(c, c.?resources.?limits[?'cpu'].hasValue()) &&
        !quantity('{{ $limited.limits.cpu }}').isLessThan(quantity('{{ ($limited.requests).cpu | default 0 }}')) ? {{ include "fusebox.cel" $limited }} :
      {{ include "fusebox.cel" $resources }}
  # The agent takes the application's user ID, which the cluster's policies allow, but never runs as root.
  # 0 leaves the choice to the pod or the image.
  - name: user
    expression: >-
      object.spec.containers[0].?securityContext.?runAsUser.orValue(0) != 0 ? object.spec.containers[0].securityContext.runAsUser :
      object.spec.?securityContext.?runAsUser.orValue(1) == 0 ? 65532 : 0
  - name: group
    expression: "object.spec.containers[0].?securityContext.?runAsGroup.orValue(0)"
  # Whether every container runs fusebox-run --warm, which waits for the agent by itself and imports meanwhile.
  - name: warm
    expression: >-
      object.spec.containers.all(c, c.?command[?0].orValue('') == '/var/run/fusebox/bin/fusebox-run' &&
        '--warm' in c.command + c.?args.orValue([]) && !c.?lifecycle.?postStart.hasValue())
  - name: agentPath
    expression: "'/spec/initContainers/' + string(variables.agentIndex)"
  {{- if $byGroup }}
  {{- include "fusebox.wrapVariables" . | nindent 2 }}
  {{- end }}
  # The rule limits the nodes that a pod fits, and no built-in profile uses it. A FailureGroupProfile with the name
  # unattended may, so there it stays unless fusebox-run restarts the command.
  - name: restartsInPlace
    expression: >-
      variables.labels[?'fusebox.dev/restart-in-place'].or(variables.namespaceLabels[?'fusebox.dev/restart-in-place']).orValue(
        (variables.profile in ['training', 'serving']{{ if $byGroup }} || variables.profile == 'unattended' && variables.wraps{{ end }}) &&
        !variables.injectLabel ? 'false' : 'true') != 'false'
  # Whether the containers start at the same time as the agent. A wrapped command also waits for the agent by itself,
  # but the container's own probes and hook would count that time.
  - name: startsWithAgent
    expression: >-
      variables.warm
      {{- if $byGroup }} || variables.wraps && size(object.spec.containers) == 1 && object.spec.containers.all(c,
        !has(c.startupProbe) && !has(c.livenessProbe) && !has(c.readinessProbe) && !c.?lifecycle.?postStart.hasValue())
      {{- end }}
  # A pod may still have volumes and mounts of the snippet, which must not be added twice.
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        !variables.injectLabel && variables.profile == '' ? [] :
        (has(object.metadata.annotations) ? [] : [JSONPatch{op: "add", path: "/metadata/annotations", value: {}}]) +
        (!variables.hasAgent && variables.skipReason != '' ? [JSONPatch{op: "add", path: "/metadata/annotations/fusebox.dev~1not-injected", value: variables.skipReason}] :
        (variables.hasAgent ? [] :
        variables.appended.map(a, JSONPatch{
          op: "add",
          path: "/metadata/annotations/" + jsonpatch.escapeKey(a[0]),
          value: (variables.annotations[?a[0]].orValue('').split(',').filter(old, old != '' && !(old in a[1].split(','))) + [a[1]]).join(',')
        }) +
        (has(object.spec.volumes) ? [] : [JSONPatch{op: "add", path: "/spec/volumes", value: []}]) +
        {{ include "fusebox.cel" $pod.volumes }}.filter(v, !object.spec.?volumes.orValue([]).exists(o, o.name == v.name)).map(v,
          JSONPatch{op: "add", path: "/spec/volumes/-", value: v}) +
        {{- with .Values.imagePullSecrets }}
        (has(object.spec.imagePullSecrets) ? [] : [JSONPatch{op: "add", path: "/spec/imagePullSecrets", value: []}]) +
        {{ include "fusebox.cel" . }}.filter(s, !object.spec.?imagePullSecrets.orValue([]).exists(o, o.?name.orValue('') == s.name)).map(s,
          JSONPatch{op: "add", path: "/spec/imagePullSecrets/-", value: s}) +
        {{- end }}
        (has(object.spec.initContainers) ? [] : [JSONPatch{op: "add", path: "/spec/initContainers", value: []}]) +
        [JSONPatch{op: "add", path: "/spec/initContainers/-", value: {{ include "fusebox.cel" $agent }}},
         JSONPatch{op: "add", path: variables.agentPath + "/resources", value: variables.resources}] +
        (variables.user == 0 ? [] : [JSONPatch{op: "add", path: variables.agentPath + "/securityContext/runAsUser", value: variables.user}]) +
        (variables.group == 0 ? [] : [JSONPatch{op: "add", path: variables.agentPath + "/securityContext/runAsGroup", value: variables.group}]) +
        {{- with (first $pod.initContainers).restartPolicyRules }}
        (!variables.restartsInPlace ? [] :
          [JSONPatch{op: "add", path: variables.agentPath + "/restartPolicyRules", value: {{ include "fusebox.cel" . }}},
           JSONPatch{op: "add", path: variables.agentPath + "/args/-", value: "--restart-in-place"}]) +
        {{- end }}
        {{- if eq $version .Chart.AppVersion }}
        (!variables.startsWithAgent ? [] :
          [JSONPatch{op: "remove", path: variables.agentPath + "/startupProbe"},
           JSONPatch{op: "add", path: variables.agentPath + "/lifecycle/postStart", value: {{ include "fusebox.cel" $install }}}]) +
        {{- end }}
        []) +
        {{- if $byGroup }}
        {{- include "fusebox.groupPatches" . | nindent 8 }}
        {{- end }}
        variables.mounting.filter(i, !variables.hasAgent{{ if $byGroup }} || variables.wraps && i == variables.applicationIndex{{ end }}).map(i,
          has(object.spec.containers[i].volumeMounts)
            ? JSONPatch{op: "add", path: "/spec/containers/" + string(i) + "/volumeMounts/-", value: {{ include "fusebox.cel" $mount }}}
            : JSONPatch{op: "add", path: "/spec/containers/" + string(i) + "/volumeMounts", value: [{{ include "fusebox.cel" $mount }}]}))
{{- $labels := dict "by" (dict "matchLabels" (dict "fusebox.dev/inject" "true")) }}
{{- if $byGroup }}
{{- $_ := set $labels "by-group-of" (dict "matchExpressions" (list (dict "key" "fusebox.dev/group" "operator" "Exists"))) }}
{{- end }}
{{- range $infix, $match := $labels }}
{{- range $by, $selector := dict "pod" "objectSelector" "namespace" "namespaceSelector" }}
---
apiVersion: {{ include "fusebox.injectionApi" $ }}
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-{{ $infix }}-{{ $by }}
  labels: {{- include "fusebox.labels" $ | nindent 4 }}
spec:
  policyName: {{ $name }}
  matchResources:
    {{ $selector }}: {{- toYaml $match | nindent 6 }}
{{- end }}
{{- end }}
{{- end }}
