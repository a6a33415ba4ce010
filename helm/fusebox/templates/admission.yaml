{{- if or .Values.nodeActions.enabled (.Values.unattended).namespaces }}
{{- /* RBAC cannot limit a patch to some fields of a node. This policy limits the operator to those of a repair. */}}
{{- $name := printf "%s-node-actions" (include "fusebox.clusterwide" .) }}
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
      resources: [nodes]
  matchConditions:
  - name: is-the-operator
    expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "fusebox.operator" . }}'
  variables:
  - name: taints
    expression: "has(object.spec.taints) ? object.spec.taints : []"
  - name: oldTaints
    expression: "has(oldObject.spec.taints) ? oldObject.spec.taints : []"
  - name: annotations
    expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
  - name: oldAnnotations
    expression: "has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}"
  - name: mark
    expression: "variables.annotations[?'fusebox.dev/cordoned-by'].orValue('')"
  - name: oldMark
    expression: "variables.oldAnnotations[?'fusebox.dev/cordoned-by'].orValue('')"
  validations:
  {{- $effects := ternary (list "NoSchedule") (list "NoSchedule" "PreferNoSchedule") (empty (include "fusebox.avoidsBadNodes" .)) }}
  - message: the operator may set and remove its own taint only, with the effect {{ join " or " $effects }}
    expression: >-
      variables.taints.all(t, t.key == 'fusebox.dev/unreachable' && t.effect in ['{{ join "', '" $effects }}'] || variables.oldTaints.exists(o, o == t)) &&
      variables.oldTaints.all(o, o.key == 'fusebox.dev/unreachable' || variables.taints.exists(t, t == o))
  - message: the operator may change its own annotations only
    expression: >-
      variables.annotations.all(k, k.startsWith('fusebox.dev/') || k in variables.oldAnnotations && variables.oldAnnotations[k] == variables.annotations[k]) &&
      variables.oldAnnotations.all(k, k.startsWith('fusebox.dev/') || k in variables.annotations)
  - message: the operator may change unschedulable, taints and annotations only
    expression: >-
      object.metadata.?labels == oldObject.metadata.?labels &&
      object.metadata.?finalizers == oldObject.metadata.?finalizers &&
      object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
      object.spec.?providerID == oldObject.spec.?providerID &&
      object.spec.?podCIDR == oldObject.spec.?podCIDR
  {{- if not .Values.nodeActions.enabled }}
  - message: the operator may cordon a node only with nodeActions.enabled
    expression: "!object.spec.?unschedulable.orValue(false) || oldObject.spec.?unschedulable.orValue(false)"
  # A cordon may be left from a time with nodeActions.enabled. Its mark, unlike that of a taint, has no suffix.
  - message: the operator may lift its own cordon only
    expression: >-
      object.spec.?unschedulable.orValue(false) || !oldObject.spec.?unschedulable.orValue(false) ||
      variables.oldMark != '' && !variables.oldMark.endsWith('.taint') && variables.mark == ''
  - message: the operator may mark a cordon as its own only with nodeActions.enabled
    expression: "variables.mark == '' || variables.mark == variables.oldMark || variables.mark.endsWith('.taint')"
  {{- end }}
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
{{- if or (.Values.podActions).enabled (.Values.unattended).namespaces }}
{{- /*
The right to patch pods/status also covers a pod's addresses and labels. This policy limits the operator to the condition
DisruptionTarget, and to the phase Failed for a terminating pod. It must be rendered whenever the chart grants that right.
*/}}
{{- $name := printf "%s-pod-actions" (include "fusebox.clusterwide" .) }}
---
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
  validations:
  - message: the operator may change conditions only, and mark a terminating pod as Failed
    expression: >-
      variables.metadata.all(k, k == 'managedFields' || k in variables.oldMetadata && variables.oldMetadata[k] == variables.metadata[k]) &&
      variables.oldMetadata.all(k, k == 'managedFields' || k in variables.metadata) &&
      variables.status.all(k, k == 'conditions' || k == 'phase' && variables.failsTerminatingPod || k in variables.oldStatus && variables.oldStatus[k] == variables.status[k]) &&
      variables.oldStatus.all(k, k == 'conditions' || k in variables.status)
  - message: the operator may change the condition DisruptionTarget only
    expression: >-
      object.status.?conditions.orValue([]).filter(c, c.type != 'DisruptionTarget') ==
      oldObject.status.?conditions.orValue([]).filter(c, c.type != 'DisruptionTarget')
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
