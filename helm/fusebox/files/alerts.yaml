# Alerts of Fusebox, for Prometheus; the chart wraps them with monitoring.rules. What each means and what to do: docs/operate/runbooks.md.
# Without honor_labels, Prometheus moves a group's namespace to exported_namespace; label_replace moves it back.
groups:
- name: fusebox
  rules:
  - alert: FuseboxGroupBurnt
    expr: label_replace(fusebox_failuregroup_condition{condition="FuseIntact"} == 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 2m
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.namespace }}/{{ $labels.group }} burnt or never formed, and is not whole again"}
  - alert: FuseboxGroupBurnsAgainAndAgain
    expr: label_replace(changes(fusebox_failuregroup_epoch[1h]) > 3, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.namespace }}/{{ $labels.group }} has begun {{ $value }} epochs in an hour"}
  - alert: FuseboxMembersMissing
    expr: label_replace(fusebox_failuregroup_condition{condition="Ready"} == 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 10m
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.namespace }}/{{ $labels.group }} has been without enough members for ten minutes"}
  - alert: FuseboxGroupStalled
    expr: label_replace(fusebox_failuregroup_condition{condition="Stalled"} == 1, "namespace", "$1", "exported_namespace", "(.+)")
    for: 1m
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.namespace }}/{{ $labels.group }} waits for a person"}
  - alert: FuseboxMemberHangs
    expr: label_replace(fusebox_group_hang_seconds > 120, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.namespace }}/{{ $labels.group }} has waited for a hung member for {{ $value | humanizeDuration }}"}
  - alert: FuseboxAgentWithoutOperator
    expr: fusebox_operator_attached == 0
    for: 10m
    labels: {severity: info}
    annotations: {summary: "the agent of {{ $labels.pod }} has not reached the operator for ten minutes"}
  - alert: FuseboxNoLeader
    expr: absent(fusebox_leader == 1)
    for: 2m
    labels: {severity: warning}
    annotations: {summary: "no replica of the operator leads"}
  - alert: FuseboxCertificateAgeing
    expr: fusebox_certificate_expiry_seconds < 6 * 3600
    for: 10m
    labels: {severity: warning}
    annotations: {summary: "the certificate of {{ $labels.pod }} has not been renewed and ends in {{ $value | humanizeDuration }}"}
  - alert: FuseboxNodeHeld
    expr: fusebox_nodes_held > 0
    for: 1h
    labels: {severity: warning}
    annotations: {summary: "{{ $value }} nodes have been held by Fusebox for an hour"}
  - alert: FuseboxBreakerOpen
    expr: fusebox_breaker_state == 2
    for: 1m
    labels: {severity: critical}
    annotations: {summary: "so much fails at once that Fusebox repairs nothing in the cluster"}
