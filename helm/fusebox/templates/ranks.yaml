{{- $name := printf "%s-ranks" (include "fusebox.clusterwide" .) }}
# Refuses a new workload or pod that expects its ranks from Fusebox and would get none: each pod would run as rank 0.
# What has an owner or exists already is never refused, because that would stop a running job.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    {{- with .Values.watchNamespaces }}
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
    {{- end }}
    resourceRules:
    {{- include "fusebox.workloadRules" "CREATE" | trim | nindent 4 }}
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  - name: has-no-owner
    expression: "!has(object.metadata.ownerReferences)"
  - name: gets-no-ranks-from-volcano
    expression: >-
      request.kind.group != 'batch.volcano.sh' ||
      !['pytorch', 'tensorflow'].exists(plugin, plugin in dyn(object).spec.?plugins.orValue({}))
  variables:
  - name: spec
    expression: dyn(object).spec
  - name: templates
    expression: >-
      request.kind.kind == 'Pod' ? [dyn(object)] :
      request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.filter(job,
        !(job.name in {{ include "fusebox.initializers" . }})).map(job, job.template.spec.template) :
      {{- include "fusebox.podTemplates" . | nindent 6 }}
  # The templates that expect their ranks from Fusebox.
  - name: pods
    expression: >-
      variables.templates.filter(t, t.?metadata.?labels[?'fusebox.dev/run'].orValue('') == 'torchrun' &&
        !t.spec.containers.exists(c, c.?env.orValue([]).exists(e,
          e.name in ['RANK', 'NODE_RANK', 'GROUP_RANK', 'PET_NODE_RANK', 'PET_RDZV_ENDPOINT', 'TF_CONFIG'])))
  - name: indexes
    expression: "{{ until 64 | toJson }}.filter(n, n < size(variables.pods))"
  # Each variable from here on is a list, with the value that it has for each of those templates.
  {{- range fromYamlArray (include "fusebox.rankVariables" .) }}
  {{- $lifted := regexReplaceAll `\bvariables\.\w+` .expression "${0}[n]" }}
  - name: {{ .name }}
    expression: >-
      {{- printf "variables.indexes.map(n, %s)" (regexReplaceAll `\bobject\.` $lifted "variables.pods[n].") | nindent 6 }}
  {{- end }}
  validations:
  # The plugin's inject prints the same text.
  - expression: variables.obstacle.all(text, text == '')
    reason: Forbidden
    messageExpression: >-
      'each pod would run as rank 0, because its command is not wrapped: ' + variables.obstacle.filter(text, text != '')[0] +
      '. Otherwise state the ranks in the manifest, as with the variable RANK, or remove the label fusebox.dev/run'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
