{{- if or (.Values.podActions).enabled (.Values.unattended).namespaces }}
{{- /*
The right to patch pods/status also covers a pod's addresses and labels. This policy limits the operator to the condition
DisruptionTarget, and to the phase Failed for a terminating pod. It must be rendered whenever the chart grants that right.
*/}}
{{- $name := printf "%s-pod-actions" (include "fusebox.clusterwide" .) }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods/status]
  matchConditions:
  - name: is-the-operator
    expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "fusebox.operator" . }}'
  variables:
  # Compared as maps, to include fields that later versions of Kubernetes add.
  - name: metadata
    expression: dyn(object.metadata)
  - name: oldMetadata
    expression: dyn(oldObject.metadata)
  - name: status
    expression: dyn(object.status)
  - name: oldStatus
    expression: dyn(oldObject.status)
  # A Job replaces a pod that was deleted by force only once it has failed.
  - name: failsTerminatingPod
    expression: has(oldObject.metadata.deletionTimestamp) && oldObject.status.phase != 'Succeeded' && object.status.phase == 'Failed'
  - name: ready
    expression: object.status.?conditions.orValue([]).filter(c, c.type == 'Ready')
  - name: oldReady
    expression: oldObject.status.?conditions.orValue([]).filter(c, c.type == 'Ready')
  - name: marks
    expression: "['FuseboxPodSilent', 'FuseboxCheckFailed']"
  - name: setsMark
    expression: >-
      variables.oldReady.exists(c, c.status == 'True') &&
      variables.ready.all(c, c.status == 'False' && c.?reason.orValue('') in variables.marks)
  # Only a pod that is ready by the kubelet's own rule is put back.
  - name: withdrawsMark
    expression: >-
      variables.oldReady.exists(c, c.?reason.orValue('') in variables.marks) && variables.ready.all(c, c.status == 'True') &&
      (['ContainersReady'] + oldObject.spec.?readinessGates.orValue([]).map(g, g.conditionType)).all(needed,
        oldObject.status.conditions.exists(c, c.type == needed && c.status == 'True'))
  validations:
  - message: the operator may change conditions only, and mark a terminating pod as Failed
    expression: >-
      variables.metadata.all(k, k == 'managedFields' || k in variables.oldMetadata && variables.oldMetadata[k] == variables.metadata[k]) &&
      variables.oldMetadata.all(k, k == 'managedFields' || k in variables.metadata) &&
      variables.status.all(k, k == 'conditions' || k == 'phase' && variables.failsTerminatingPod || k in variables.oldStatus && variables.oldStatus[k] == variables.status[k]) &&
      variables.oldStatus.all(k, k == 'conditions' || k in variables.status)
  - message: the operator may change the conditions DisruptionTarget and Ready only
    expression: >-
      object.status.?conditions.orValue([]).filter(c, !(c.type in ['DisruptionTarget', 'Ready'])) ==
      oldObject.status.?conditions.orValue([]).filter(c, !(c.type in ['DisruptionTarget', 'Ready']))
  - message: the operator may change the condition Ready only to mark a ready pod unready, and to withdraw that mark
    expression: >-
      variables.ready == variables.oldReady || size(variables.ready) == 1 && (variables.setsMark || variables.withdrawsMark)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "fusebox.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
