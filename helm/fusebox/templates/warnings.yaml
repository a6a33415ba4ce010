{{- define "fusebox.labelWarnings" -}}
- expression: size(variables.misspelt) == 0
  messageExpression: >-
    'Fusebox ignores the label ' + string(variables.misspelt[0][0]) + ', because it has no label of that name; ' +
    'the labels of a pod template are ' + variables.ours.join(', ')
- expression: size(variables.misplaced) == 0
  messageExpression: >-
    'Fusebox ignores ' + variables.misplaced.map(key, string(key)).join(' and ') + ' outside a pod template; ' +
    'move ' + (size(variables.misplaced) == 1 ? 'it' : 'them') + ' to the metadata.labels of the pod template'
{{- end }}
{{- $injects := include "fusebox.injects" . }}
{{- if and (or $injects (include "fusebox.inCluster" .)) (include "fusebox.groupsByLabel" .) }}
{{- $name := printf "%s-warnings" (include "fusebox.clusterwide" .) }}
# Warns when a workload is applied whose labels will not do what its author expects. It refuses nothing.
# It reads workloads, because a warning about a pod would reach only the pod's controller.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector: {{- include "fusebox.injectedNamespaces" . | nindent 6 }}
    resourceRules:
    {{- include "fusebox.workloadRules" "CREATE, UPDATE" | trim | nindent 4 }}
    - apiGroups: [kubeflow.org, trainer.kubeflow.org]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [pytorchjobs, trainingruntimes, clustertrainingruntimes]
  matchConditions:
  - name: has-no-owner
    expression: "!has(object.metadata.ownerReferences)"
  - name: has-a-new-spec-or-new-labels
    expression: >-
      oldObject == null || dyn(object).spec != dyn(oldObject).spec ||
      object.metadata.?labels.orValue({}) != oldObject.metadata.?labels.orValue({})
  variables:
  - name: spec
    expression: dyn(object).spec
  - name: templates
    expression: >-
      {{- include "fusebox.podTemplates" . | nindent 6 }}
  - name: ours
    expression: "['fusebox.dev/group', 'fusebox.dev/run', 'fusebox.dev/inject', 'fusebox.dev/restart-in-place']"
  - name: podLabels
    expression: variables.templates.map(t, t.?metadata.?labels.orValue({}))
  # The labels of the workload and of the Jobs that it creates, which reach no pod.
  - name: outerLabels
    expression: >-
      ([dyn(object)] + (
        request.kind.kind == 'CronJob' ? [variables.spec.jobTemplate] :
        request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.map(job, job.template) :
        request.kind.kind.endsWith('Runtime') ? variables.spec.template.spec.replicatedJobs.map(job, job.template) : [])
      ).map(outer, outer.?metadata.?labels.orValue({}))
  # A copy of a pod's label is not misplaced, because tools put the same labels everywhere.
  - name: misplaced
    expression: >-
      variables.ours.filter(key,
        variables.outerLabels.exists(labels, key in labels) && !variables.podLabels.exists(labels, key in labels))
  # An unknown name under our prefix, or one of our names under a prefix that resembles ours.
  - name: misspelt
    expression: >-
      (variables.podLabels + variables.outerLabels).map(labels, labels.filter(key,
        !(key in variables.ours) && key != 'fusebox.dev/exclude-from-remediation' && key.matches(
          '(?i)^fusebox[.]dev/|^(fu.{0,3}box|f[usebox]{5,7})([^/]*/|([.]dev)?[._-])(groups?|run|inject|restart-in-place)$'))
      ).filter(keys, size(keys) > 0)
  {{- if not $injects }}
  validations:
  {{- include "fusebox.labelWarnings" . | nindent 2 }}
  - expression: >-
      variables.templates.all(t,
        !['fusebox.dev/group', 'fusebox.dev/run', 'fusebox.dev/inject'].exists(key, t.?metadata.?labels[?key].orValue('') != '') ||
        t.metadata.labels[?'fusebox.dev/inject'].orValue('') == 'false' || t.metadata.?annotations[?'fusebox.dev/not-injected'].hasValue() ||
        t.spec.containers.exists(c, c.name == 'fusebox-agent') || t.spec.?initContainers.orValue([]).exists(c, c.name == 'fusebox-agent'))
    message: >-
      a pod template has a label of Fusebox but no agent, and this installation adds none, so its pods get no
      protection; pass the manifest through kubectl fusebox inject -f FILE, and create the workload again
  {{- else }}
  # The containers of each template in which the first is only a guess.
  - name: guesses
    expression: >-
      variables.templates.filter(t,
        t.?metadata.?labels[?'fusebox.dev/run'].hasValue() && t.metadata.labels[?'fusebox.dev/inject'].orValue('') != 'false' &&
        size(t.spec.containers) > 1 && !t.spec.containers.exists(c,
          c.name == t.metadata.?annotations[?'kubectl.kubernetes.io/default-container'].orValue('') ||
          c.name == 'fusebox-agent' || {{ include "fusebox.runsSupervisor" . }})
      ).map(t, t.spec.containers)
  # For each guess that misses the devices, the first container's name and that of the container that has them.
  - name: misses
    expression: >-
      variables.guesses.map(containers, [containers[0].name] + containers.filter(c,
        {{ include "fusebox.hasDevice" . }}
      ).map(c, c.name)).filter(names, size(names) > 1 && names[0] != names[1])
  validations:
  {{- include "fusebox.labelWarnings" . | nindent 2 }}
  # The plugin's inject prints the same two texts.
  - expression: size(variables.misses) == 0
    messageExpression: >-
      'fusebox.dev/run wraps the first container, ' + string(variables.misses[0][0]) + ', but ' + string(variables.misses[0][1]) +
      ' has the devices, and its crash restarts nothing; annotate the pod template kubectl.kubernetes.io/default-container: ' +
      string(variables.misses[0][1])
  - expression: size(variables.guesses) == 0 || size(variables.misses) > 0
    messageExpression: >-
      'fusebox.dev/run wraps the first container, ' + string(variables.guesses[0][0].name) + ', which is a guess; ' +
      "annotate the pod template kubectl.kubernetes.io/default-container with the name of your program's container"
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Warn]
{{- end }}
