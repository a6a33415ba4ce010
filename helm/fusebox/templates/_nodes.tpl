{{/* The annotations of nodes that the cleanup may remove, as a JSON list. Each names the groups for which it was written. */}}
{{- define "fusebox.nodeMarks" -}}
["fusebox.dev/cordoned-by", "fusebox.dev/record", "fusebox.dev/was-bad"]
{{- end }}

{{/* Not empty if a node has a mark for a group of a watched namespace. Empty without a cluster, as in helm template. */}}
{{- define "fusebox.hasMarkedNodes" -}}
{{- if .Values.nodeFacts.enabled }}
{{- $keys := append (fromJsonArray (include "fusebox.nodeMarks" .)) "fusebox.dev/remediated-by" }}
{{- $watched := printf `(^|")(%s)/` (join "|" (.Values.watchNamespaces | default (list "[a-z0-9-]+"))) }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- range $key, $value := .metadata.annotations }}
{{- if and (has $key $keys) (regexMatch $watched $value) }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/*
RBAC cannot limit a patch to some fields of a node, so this policy does, for one account. The argument is a dict of:
  name, metadata  the name of the policy and its binding, and the rest of their metadata
  account         NAMESPACE:NAME of the service account
  effects         the effects with which it may set Fusebox's taint; with none, it may only remove it
  cordons         whether it may cordon nodes
  cleanup         whether it is the cleanup Job's, which may write no annotation either
*/}}
{{- define "fusebox.nodePolicy" -}}
{{- $who := ternary "the cleanup" "the operator" (not (empty .cleanup)) -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ .name }}
  {{- .metadata | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [nodes]
  matchConditions:
  - name: is-the-account
    expression: request.userInfo.username == 'system:serviceaccount:{{ .account }}'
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
  - message: {{ $who }} may {{ with .effects }}set and remove its own taint only, with the effect {{ join " or " . }}{{ else }}set no taint, and remove its own only{{ end }}
    expression: >-
      variables.taints.all(t, {{ with .effects }}t.key == 'fusebox.dev/unreachable' && t.effect in ['{{ join "', '" . }}'] || {{ end }}variables.oldTaints.exists(o, o == t)) &&
      variables.oldTaints.all(o, o.key == 'fusebox.dev/unreachable' || variables.taints.exists(t, t == o))
  - message: {{ $who }} may change its own annotations only
    expression: >-
      variables.annotations.all(k, k.startsWith('fusebox.dev/') || k in variables.oldAnnotations && variables.oldAnnotations[k] == variables.annotations[k]) &&
      variables.oldAnnotations.all(k, k.startsWith('fusebox.dev/') || k in variables.annotations)
  - message: {{ $who }} may change unschedulable, taints and annotations only
    expression: >-
      object.metadata.?labels == oldObject.metadata.?labels &&
      object.metadata.?finalizers == oldObject.metadata.?finalizers &&
      object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
      object.spec.?providerID == oldObject.spec.?providerID &&
      object.spec.?podCIDR == oldObject.spec.?podCIDR
  {{- if not .cordons }}
  - message: {{ $who }} may cordon a node only with nodeActions.enabled
    expression: "!object.spec.?unschedulable.orValue(false) || oldObject.spec.?unschedulable.orValue(false)"
  # A cordon may be left from a time with nodeActions.enabled. Its mark, unlike that of a taint, has no suffix.
  - message: {{ $who }} may lift its own cordon only
    expression: >-
      object.spec.?unschedulable.orValue(false) || !oldObject.spec.?unschedulable.orValue(false) ||
      variables.oldMark != '' && !variables.oldMark.endsWith('.taint') && variables.mark == ''
  - message: {{ $who }} may mark a cordon as its own only with nodeActions.enabled
    expression: "variables.mark == '' || variables.mark == variables.oldMark || variables.mark.endsWith('.taint')"
  {{- end }}
  {{- if .cleanup }}
  # A record keeps the entries of other releases.
  - message: {{ $who }} may only remove Fusebox's marks
    expression: >-
      variables.annotations.all(k, k in variables.oldAnnotations && (variables.annotations[k] == variables.oldAnnotations[k] ||
        k == 'fusebox.dev/record' && size(variables.annotations[k]) < size(variables.oldAnnotations[k]))) &&
      variables.oldAnnotations.all(k, k in variables.annotations || k in {{ include "fusebox.nodeMarks" . }})
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ .name }}
  {{- .metadata | nindent 2 }}
spec:
  policyName: {{ .name }}
  validationActions: [Deny]
{{- end }}
