{{/* The version of the agent's image, without the checksum that an installation from source adds; empty for a digest without a tag. */}}
{{- define "fusebox.agentVersion" -}}
{{- $tag := .Values.agentImage.tag | default (ternary .Chart.AppVersion "" (empty .Values.agentImage.digest)) }}
{{- regexReplaceAll "-[0-9]+$" (toString $tag) "" }}
{{- end }}

{{/*
The agent's readiness probe; the argument is whether the profile is serving. There a new pod must not enter its Service
before the operator can name its group. With the long timeout, a slow or restarting agent changes nothing.
*/}}
{{- define "fusebox.readinessProbe" -}}
httpGet: {path: {{ ternary "/readyz?awaitGroup=10" "/readyz" . | quote }}, port: 7118}
periodSeconds: 1
failureThreshold: 1
timeoutSeconds: 60
{{- end }}

{{/* The variable that brings fusebox-run the user's options, and tells it that a label has wrapped the command. */}}
{{- define "fusebox.runOptions" -}}
name: FUSEBOX_RUN_OPTIONS
valueFrom: {fieldRef: {fieldPath: "metadata.annotations['fusebox.dev/run-options']"}}
{{- end }}

{{/* The variable that tells fusebox-run the pod's profile. Only a built-in one lets it start without the operator. */}}
{{- define "fusebox.runProfile" -}}
name: FUSEBOX_RUN_PROFILE
valueFrom: {fieldRef: {fieldPath: "metadata.labels['fusebox.dev/group']"}}
{{- end }}

{{/* A CEL expression that is true if the command line of the container c names fusebox-run. */}}
{{- define "fusebox.runsSupervisor" -}}
(c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.matches(r'(^|[\s/\x22\x27])fusebox-run($|[\s\x22\x27])'))
{{- end }}

{{/* The variables of the injection policy that decide whether and how a command is wrapped. */}}
{{- define "fusebox.wrapVariables" -}}
- name: supervised
  expression: >-
    object.spec.containers.exists(c,
      {{ include "fusebox.runsSupervisor" . }})
- name: asksForWrap
  expression: "'fusebox.dev/run' in variables.labels && !variables.supervised"
# Only the application's container is wrapped: the end of a log shipper must not end the job.
- name: applicationIndex
  expression: >-
    [0, object.spec.containers.map(c, string(c.name)).indexOf(
      string(variables.annotations[?'kubectl.kubernetes.io/default-container'].orValue('')))].max()
- name: application
  expression: "object.spec.containers[variables.applicationIndex]"
# Why the command is not wrapped, or ''. The condition MembersInjected shows the text.
- name: notWrappedReason
  expression: >-
    !(variables.labels['fusebox.dev/run'] in ['torchrun', 'plain'])
      ? 'the label fusebox.dev/run must be torchrun or plain' :
    variables.labels[?'training.kubeflow.org/operator-name'].orValue('').startsWith('mpi') ||
    variables.application.?command[?0].orValue('').matches('(^|/)sshd$')
      ? 'the launcher of an MPI job starts the ranks; remove the label fusebox.dev/run' :
    'ray.io/cluster' in variables.labels
      ? 'Ray restarts its own workers; remove the label fusebox.dev/run' :
    variables.labels[?'jobset.sigs.k8s.io/replicatedjob-name'].orValue('') in ['dataset-initializer', 'model-initializer']
      ? 'an initializer runs before the other pods, so it cannot wait for them; remove the label fusebox.dev/run' :
    'jobset.sigs.k8s.io/jobset-name' in variables.labels && variables.containers.exists(c,
      c.name != 'fusebox-agent' && c.?restartPolicyRules.orValue([]).exists(rule, rule.action == 'RestartAllContainers' &&
        (1 in rule.?exitCodes.?values.orValue([])) == (rule.?exitCodes.?operator.orValue('') == 'In')) ||
      c.?env.orValue([]).exists(e, e.name == 'IN_PLACE_RESTART_EXIT_CODE'))
      ? 'the in-place restart of JobSet has its own barrier; remove the label fusebox.dev/run' :
    object.spec.?dnsPolicy.orValue('') in (object.spec.?hostNetwork.orValue(false) ? ['Default', 'ClusterFirst'] : ['Default']) &&
      !has(object.spec.dnsConfig) && !has(object.spec.hostAliases) && variables.labels[?'fusebox.dev/inject'].orValue('') != 'true'
      ? 'without the DNS of the cluster the agent cannot find the operator; set dnsPolicy to ClusterFirstWithHostNet' :
    size(variables.application.?command.orValue([])) == 0
      ? 'container ' + variables.application.name + ' has no command; copy the entry point of its image there' :
    !(variables.applicationIndex in variables.mounting) && !variables.application.?volumeMounts.orValue([]).exists(m,
      m.name == 'fusebox-files' && m.mountPath.matches('^/var/run/fusebox/?$') && !has(m.subPath))
      ? 'container ' + variables.application.name + ' cannot get the mount /var/run/fusebox; move the mount that is in the way' :
    ''
- name: wraps
  expression: "variables.asksForWrap && variables.notWrappedReason == ''"
# The probe of an agent from inject changes only with the command. Without a probe, that agent may not answer one.
- name: setsProbe
  expression: >-
    variables.profile != '' &&
    (!variables.hasAgent || variables.wraps && has(object.spec.initContainers[variables.agentIndex].readinessProbe))
# After a burn, the program has as long to save as when its pod is deleted. The ranks of a job end together, and a long
# wait for a free node must not fail it.
- name: wrapper
  expression: >-
    ['/var/run/fusebox/bin/fusebox-run'] + (variables.labels['fusebox.dev/run'] == 'torchrun' ? ['--torchrun', '--watch-ranks'] : []) +
    ['--agent-wait=5m', '--restarts=3', '--grace=' + string([0, [int(object.spec.?terminationGracePeriodSeconds.orValue(30)), 86400].min()].max()) + 's'] +
    (object.spec.?restartPolicy.orValue('Always') == 'Always' ? [] : ['--wait-for-all', '--wait=24h']) + ['--']
{{- end }}

{{/*
The patches that wrap the command and add the readiness probe, each followed by a plus. A wrapped command waits
for its group, so its pod is not ready without one, unless its profile is known to ask for no readiness.

A Job with backoffLimitPerIndex hands the count of ignored failures from pod to pod, and doubles its back-off with each.
Without that count, each eviction costs the first back-off. The count that the Job's limit uses is another annotation.
*/}}
{{- define "fusebox.groupPatches" -}}
('fusebox.dev/run' in variables.labels && 'batch.kubernetes.io/job-index-ignored-failure-count' in variables.annotations
  ? [JSONPatch{op: "remove", path: "/metadata/annotations/batch.kubernetes.io~1job-index-ignored-failure-count"}] : []) +
(!variables.asksForWrap ? [] : variables.wraps
  ? [JSONPatch{op: "add", path: "/spec/containers/" + string(variables.applicationIndex) + "/command",
      value: variables.wrapper + variables.application.command}] +
    (has(variables.application.env) ? [] : [JSONPatch{op: "add", path: "/spec/containers/" + string(variables.applicationIndex) + "/env", value: []}]) +
    (variables.application.?env.orValue([]).exists(e, e.name == 'FUSEBOX_RUN_OPTIONS') && variables.hasAgent ? [] :
      [JSONPatch{op: "add", path: "/spec/containers/" + string(variables.applicationIndex) + "/env/-",
        value: {{ include "fusebox.cel" (fromYaml (include "fusebox.runOptions" .)) }}}]) +
    (variables.application.?env.orValue([]).exists(e, e.name == 'FUSEBOX_RUN_PROFILE') && variables.hasAgent ? [] :
      [JSONPatch{op: "add", path: "/spec/containers/" + string(variables.applicationIndex) + "/env/-",
        value: {{ include "fusebox.cel" (fromYaml (include "fusebox.runProfile" .)) }}}]) +
    ('fusebox.dev/not-wrapped' in variables.annotations ? [JSONPatch{op: "remove", path: "/metadata/annotations/fusebox.dev~1not-wrapped"}] : [])
  : [JSONPatch{op: "add", path: "/metadata/annotations/fusebox.dev~1not-wrapped", value: variables.notWrappedReason}]) +
(!variables.setsProbe ? [] : [JSONPatch{op: "add", path: variables.agentPath + "/readinessProbe", value: variables.profile == 'serving' &&
  (variables.wraps || variables.supervised || ['fusebox.dev/group', 'leaderworkerset.sigs.k8s.io/name'].exists(key, key in variables.labels))
  ? {{ include "fusebox.cel" (fromYaml (include "fusebox.readinessProbe" true)) }}
  : {{ include "fusebox.cel" (fromYaml (include "fusebox.readinessProbe" false)) }}}]) +
(!variables.setsProbe || variables.profile == 'training' || !(variables.wraps || variables.supervised) ? [] :
  [JSONPatch{op: "add", path: variables.agentPath + "/readinessProbe/httpGet/path", value: "/readyz?awaitGroup=always"}]) +
{{- end }}
