{{- /*
Refuses a value of an earlier release that asks for what the chart no longer does. With --reuse-values, Helm passes on
the old chart's defaults as if the user had set them.
*/}}
{{- $remedy := "Take its step in CHANGELOG.md. Then remove the value from your files, and upgrade with --reset-then-reuse-values --set %s=null" }}
{{- if eq (toString (.Values.agent).requireClientHeader) "false" }}
{{- fail (print "the value agent.requireClientHeader has gone: agents always demand the header Fusebox-Client for a POST or a lifeline. " (printf $remedy "agent.requireClientHeader")) }}
{{- end }}
