{{/* A value as a CEL literal. */}}
{{- define "fusebox.cel" -}}
{{- $value := . }}
{{- if kindIs "map" $value -}}
{ {{- range $i, $key := keys $value | sortAlpha }}{{ if $i }}, {{ end }}{{ $key | quote }}: dyn({{ include "fusebox.cel" (index $value $key) }}){{ end -}} }
{{- else if kindIs "slice" $value -}}
[ {{- range $i, $item := $value }}{{ if $i }}, {{ end }}dyn({{ include "fusebox.cel" $item }}){{ end -}} ]
{{- else -}}
{{ toJson $value }}
{{- end }}
{{- end }}

{{/*
A CEL expression that is true if the pod cannot run on any node whose label has one of these values. The argument is
(dict "label" NAME "values" LIST).
*/}}
{{- define "fusebox.excludesNodes" -}}
(!(object.spec.?nodeSelector[?'{{ .label }}'].orValue('{{ first .values }}') in {{ toJson .values }}) ||
  size(variables.nodeTerms) > 0 && variables.nodeTerms.all(term, term.?matchExpressions.orValue([]).exists(e,
    e.key == '{{ .label }}' && e.operator == 'In' && !e.values.exists(v, v in {{ toJson .values }}))))
{{- end }}

{{/* A CEL expression for the reason not to inject this pod, or ''. The condition MembersInjected shows the text. */}}
{{- define "fusebox.skipReason" -}}
{{- $peerPort := int .Values.agent.peerPort }}
{{- $memory := ((.Values.agent.resources).limits).memory | default "128Mi" -}}
variables.namespaceLabels[?'fusebox.dev/inject'].orValue('') == 'false'
  ? 'the namespace has the label fusebox.dev/inject=false; remove that label, or use another namespace' :
object.spec.?os.?name.orValue('') == 'windows' || {{ include "fusebox.excludesNodes" (dict "label" "kubernetes.io/os" "values" (list "linux")) }}
  ? 'the agent runs only on Linux' :
{{ include "fusebox.excludesNodes" (dict "label" "kubernetes.io/arch" "values" (list "amd64" "arm64")) }}
  ? 'the agent runs only on amd64 and arm64' :
'kubernetes.io/config.mirror' in variables.annotations
  ? 'a static pod cannot be changed by the API server' :
object.spec.?hostNetwork.orValue(false) && variables.labels[?'fusebox.dev/inject'].orValue('') != 'true' &&
  !(variables.profile != '' && 'fusebox.dev/group' in variables.labels)
  ? 'with hostNetwork the agent takes ports of the node; to allow that, label the pod itself fusebox.dev/inject=true' :
variables.containers.exists(c, c.?ports.orValue([]).exists(p, p.?protocol.orValue('TCP') == 'TCP' && p.containerPort in [{{ $peerPort }}, 7117, 7118]))
  ? 'a container uses one of the ports {{ $peerPort }}, 7117 and 7118; add the agent with the snippet and give it other ports' :
object.spec.?volumes.orValue([]).exists(v, v.name in ['fusebox-state', 'fusebox-files'] && !has(v.emptyDir))
  ? 'the volume fusebox-state or fusebox-files is not an emptyDir; rename it' :
'memory' in variables.podLimits && !quantity(string(variables.podLimits['memory'])).isGreaterThan(quantity('{{ $memory }}'))
  ? 'spec.resources.limits.memory leaves no room for the agent; raise it by {{ $memory }}' :
''
{{- end }}

{{/* Not empty if admission adds the agent to pods. */}}
{{- define "fusebox.injects" -}}
{{- $wanted := toString (.Values.injection | default "auto") }}
{{- $known := and (semverCompare ">=1.36.0-0" .Capabilities.KubeVersion.Version) (include "fusebox.inCluster" .) }}
{{- if or (has $wanted (list "on" "true")) (and $known (eq $wanted "auto")) }}true{{ end }}
{{- end }}

{{/*
The API version of the injection policy. "auto" never chooses the beta version, because an API server also serves that
while its feature gate is off, and then ignores the policy.
*/}}
{{- define "fusebox.injectionApi" -}}
{{- $beta := .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1beta1/MutatingAdmissionPolicy" -}}
admissionregistration.k8s.io/{{ ternary "v1beta1" "v1" (and $beta (semverCompare "<1.36.0-0" .Capabilities.KubeVersion.Version)) }}
{{- end }}

{{/* The selector of the namespaces in which admission adds the agent. */}}
{{- define "fusebox.injectedNamespaces" -}}
matchExpressions:
- {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, {{ .Release.Namespace }}]}
{{- with .Values.watchNamespaces }}
- {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
{{- end }}
{{- end }}
