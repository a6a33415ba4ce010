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
timeoutSeconds: 3600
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

{{/* A CEL expression that is true if the container c has a claim, or an extended resource such as nvidia.com/gpu. */}}
{{- define "fusebox.hasDevice" -}}
size(c.?resources.?claims.orValue([])) > 0 || c.?resources.?limits.orValue({}).exists(name, {{ "" -}}
name.contains('/') && !name.contains('kubernetes.io/') && string(c.resources.limits[name]) != '0')
{{- end }}

{{/* A CEL expression that is true if the command line of the container c names fusebox-run. */}}
{{- define "fusebox.runsSupervisor" -}}
(c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.matches(r'(^|[\s/\x22\x27])fusebox-run($|[\s\x22\x27])'))
{{- end }}

{{/* The variables of the injection policy that decide whether and how a command is wrapped. */}}
{{- define "fusebox.wrapVariables" -}}
- name: asksForWrap
  expression: "'fusebox.dev/run' in variables.labels && !variables.supervised"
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
