{{- /*
Only a Helm that reaches the cluster gets the hook, because lookup finds nothing in helm template. kubectl apply would
run the Job at once and keep its rights, and Argo CD can fail to delete an application with such hooks (argo-cd#18355).
*/}}
{{- with include "fusebox.cleanup" . }}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
{{ . }}
{{- end }}
{{- end }}
