# Prometheus alerts for Fusebox, installed with monitoring.rules. docs/operate/runbooks.md explains each one.
# Without honor_labels, Prometheus moves a group's namespace to exported_namespace; label_replace moves it back.
groups:
- name: fusebox
  rules:
  - alert: FuseboxGroupBurnt
    expr: label_replace(fusebox_failuregroup_condition{condition="FuseIntact"} == 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} has not been intact for two minutes. It has not formed, or not formed again after a failure."
      description: "Fusebox waits for its members. The condition Ready names them: kubectl describe fgrp {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxGroupBurnsAgainAndAgain
    # An epoch also begins, without an incident, each time that a job is started or admitted again.
    # The last term ends the alert with its group, which has no metrics once it has ended or is deleted.
    expr: label_replace(changes(fusebox_failuregroup_epoch[1h]) > 3 and changes(fusebox_failuregroup_incident_epoch[1h]) > 2 and on(namespace, exported_namespace, group) fusebox_failuregroup_epoch, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} keeps failing. It has begun {{ $value }} epochs in an hour."
      description: "See which members fail: kubectl fusebox why {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxMembersMissing
    expr: label_replace(fusebox_failuregroup_condition{condition="Ready"} == 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} has had too few members for ten minutes."
      description: "The condition Ready names the missing pods: kubectl describe fgrp {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxGroupStalled
    expr: label_replace(fusebox_failuregroup_condition{condition="Stalled"} == 1, "namespace", "$1", "exported_namespace", "(.+)")
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} needs manual action."
      # The message is looked up here. As a label of the alert, each change of it would begin a new alert.
      description: >-
        {{ with printf `fusebox_failuregroup_stalled{group=%[1]q,exported_namespace=%[2]q} or
        fusebox_failuregroup_stalled{group=%[1]q,namespace=%[2]q,exported_namespace=""}` $labels.group $labels.namespace | query -}}
        {{ first . | label "reason" }}: {{ first . | label "message" }} See
        {{- else }}The condition Stalled says what to do{{ end }}: kubectl describe fgrp {{ $labels.group }} -n {{ $labels.namespace }}
  - alert: FuseboxBudgetExhausted
    expr: label_replace(fusebox_failuregroup_budget_exhausted == 1, "namespace", "$1", "exported_namespace", "(.+)")
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} has used up maxActions, and gets no further repair."
      description: "Find the cause of its failures, and then run: kubectl fusebox resume {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxCommandWithoutGroup
    expr: label_replace(fusebox_commands_without_group > 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "Commands in namespace {{ $labels.namespace }} have waited for a group for five minutes, and hold their resources."
      description: "Their logs and the events of their workload say why: kubectl get events -n {{ $labels.namespace }} --field-selector type=Warning"
  - alert: FuseboxMemberHangs
    expr: label_replace(fusebox_group_hang_seconds > 120, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: warning}
    annotations:
      summary: "Group {{ $labels.namespace }}/{{ $labels.group }} has hung for {{ $value | humanizeDuration }}."
      description: "Fusebox ends the hang only under a limit in detection.hang. See what the job waits for: kubectl fusebox why {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxJobSlower
    # The metric exists only once the job has been slower for half an hour, so the alert does not wait again.
    expr: label_replace(fusebox_failuregroup_slowdown_ratio - 1, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: warning}
    annotations:
      summary: "The job of group {{ $labels.namespace }}/{{ $labels.group }} takes {{ $value | humanizePercentage }} longer than usual."
      description: "See since when, what that has cost, and the suspects: kubectl fusebox why {{ $labels.group }} -n {{ $labels.namespace }}. If the new pace is intended, accept it with kubectl fusebox resume."
  - alert: FuseboxLinkBroken
    expr: label_replace(fusebox_failuregroup_condition{condition="LinksHealthy"} == 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: "Some members of group {{ $labels.namespace }}/{{ $labels.group }} have not reached each other for two minutes."
      description: "Kubernetes sees no such fault. Check the network between the pods that this names: kubectl fusebox matrix {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxPodOutOfServices
    expr: label_replace(fusebox_failuregroup_marked_pods > 0, "namespace", "$1", "exported_namespace", "(.+)")
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: "Fusebox has taken a failed pod of group {{ $labels.namespace }}/{{ $labels.group }} out of its Services."
      description: "The pod returns when it has recovered. See what failed, and what blocks its repair: kubectl fusebox why {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxRepairMade
    expr: label_replace(time() - fusebox_failuregroup_last_repair_timestamp_seconds < 900, "namespace", "$1", "exported_namespace", "(.+)")
    labels: {severity: info}
    annotations:
      summary: "Fusebox has repaired a pod or node of group {{ $labels.namespace }}/{{ $labels.group }} in the last 15 minutes."
      description: "See what failed, and what Fusebox did: kubectl fusebox why {{ $labels.group }} -n {{ $labels.namespace }}"
  - alert: FuseboxAgentWithoutOperator
    expr: fusebox_operator_attached == 0
    for: 10m
    labels: {severity: info}
    annotations:
      summary: "The agent of pod {{ $labels.pod }} has not reached the operator for ten minutes."
      description: "It still detects failures, but cannot join a new epoch. Check the operator, and network policies for port 7443."
  - alert: FuseboxNoLeader
    expr: absent(fusebox_leader == 1)
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: "No replica of the Fusebox operator leads."
      description: "Agents still detect failures, but no epoch begins and nothing is repaired. Check the operator's pods and their logs."
  - alert: FuseboxAgentsWithFormerLeader
    expr: fusebox_agents_attached > 0 and fusebox_leader == 0 and on() fusebox_leader == 1
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: "Replica {{ $labels.pod }} of the Fusebox operator no longer leads, but still has agents."
      description: "Their groups begin no epoch and are not repaired. Delete that pod, and check that the replicas reach each other on port 7443."
  - alert: FuseboxCertificateAgeing
    expr: fusebox_certificate_expiry_seconds < 6 * 3600
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "The certificate of pod {{ $labels.pod }} was not renewed, and expires in {{ $value | humanizeDuration }}."
      description: "Other members will then reject this agent. Its log says why the renewal fails."
  - alert: FuseboxNodeHeld
    expr: fusebox_nodes_held > 0
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: "Fusebox has kept nodes cordoned, tainted or with a remediator for an hour. Nodes held now: {{ $value }}."
      description: "It releases a silent node when it is healthy again, and a bad node after an hour or more. Repair or delete the nodes that have the annotation fusebox.dev/cordoned-by or fusebox.dev/remediated-by. A mark that ends in avoid.taint is that of a node that is only avoided, and does not count."
  - alert: FuseboxBreakerOpen
    expr: fusebox_breaker_state == 2
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "Too many nodes fail at once, so Fusebox holds most repairs back. It still replaces the lost pods of unattended jobs."
      description: "Other repairs resume when the nodes are back. Look for a shared cause, such as the network or the control plane."
