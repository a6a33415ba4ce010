{{- /*
Refuses a value of an earlier release that asks for what the chart no longer does. With --reuse-values, Helm passes on
the old chart's defaults as if the user had set them.
*/}}
{{- $remedy := "Take its step in CHANGELOG.md. Then remove the value from your files, and upgrade with --reset-then-reuse-values --set %s=null" }}
{{- if eq (toString (.Values.agent).requireClientHeader) "false" }}
{{- fail (print "the value agent.requireClientHeader has gone: agents always demand the header Fusebox-Client for a POST or a lifeline. " (printf $remedy "agent.requireClientHeader")) }}
{{- end }}
{{- if and (eq (toString .Values.insecure) "true") (include "fusebox.identity" .) }}
{{- fail (print "the value insecure has gone: an operator that issues certificates accepts no plain text. " (printf $remedy "insecure")) }}
{{- end }}
{{- if and (eq (toString .Values.insecure) "false") (not (include "fusebox.identity" .)) }}
{{- fail "the value insecure has gone, and without identity all connections are in plain text. Remove the value, or set identity.enabled=true; with watchNamespaces, also nodeFacts.enabled=true" }}
{{- end }}
