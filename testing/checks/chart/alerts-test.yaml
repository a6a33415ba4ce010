# For promtool: each alert fires on the fault that it describes, and none fires in normal operation.
rule_files: [../../../helm/fusebox/files/alerts.yaml]
evaluation_interval: 1m
tests:
- name: ordinary life, with a rolling update, a crash that is over within a minute and a node that is repaired
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="FuseIntact"}', values: "1x20 0 1x100"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Ready"}', values: "1x20 0x3 1x100"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Stalled"}', values: "0x120"}
  - {series: 'fusebox_failuregroup_epoch{namespace="team",group="trainer"}', values: "1x20 2x100"}
  - {series: 'fusebox_operator_attached{pod="trainer-0"}', values: "1x60 0x2 1x60"}
  - {series: 'fusebox_leader{pod="operator-a"}', values: "1x60 0x60"}
  - {series: 'fusebox_leader{pod="operator-b"}', values: "0x61 1x60"}
  - {series: 'fusebox_certificate_expiry_seconds{pod="trainer-0"}', values: "50000-60x100"}
  - {series: 'fusebox_nodes_held{pod="operator-a"}', values: "0x20 1x30 0x60"}
  - {series: 'fusebox_breaker_state{pod="operator-a"}', values: "0x120"}
  alert_rule_test:
  - {eval_time: 30m, alertname: FuseboxGroupBurnt, exp_alerts: []}
  - {eval_time: 110m, alertname: FuseboxGroupBurnt, exp_alerts: []}
  - {eval_time: 60m, alertname: FuseboxGroupBurnsAgainAndAgain, exp_alerts: []}
  - {eval_time: 25m, alertname: FuseboxMembersMissing, exp_alerts: []}
  - {eval_time: 60m, alertname: FuseboxGroupStalled, exp_alerts: []}
  - {eval_time: 65m, alertname: FuseboxAgentWithoutOperator, exp_alerts: []}
  - {eval_time: 65m, alertname: FuseboxNoLeader, exp_alerts: []}
  - {eval_time: 90m, alertname: FuseboxCertificateAgeing, exp_alerts: []}
  - {eval_time: 90m, alertname: FuseboxNodeHeld, exp_alerts: []}
  - {eval_time: 90m, alertname: FuseboxBreakerOpen, exp_alerts: []}
- name: a healthy group that has used up its budget is not stalled, and has an alert of its own
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="store",condition="Stalled"}', values: "0x9"}
  - {series: 'fusebox_failuregroup_budget_exhausted{namespace="team",group="store"}', values: "1x6 stale"}
  alert_rule_test:
  - {eval_time: 5m, alertname: FuseboxGroupStalled, exp_alerts: []}
  - eval_time: 5m
    alertname: FuseboxBudgetExhausted
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: store}
      exp_annotations:
        summary: "Group team/store has used up maxActions, and gets no further repair."
        description: "Find the cause of its failures, and then run: kubectl fusebox resume store -n team"
  - {eval_time: 8m, alertname: FuseboxBudgetExhausted, exp_alerts: []}
- name: a scrape without honor_labels
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="fusebox-system",exported_namespace="team",group="trainer",condition="Stalled"}', values: "1x9"}
  alert_rule_test:
  - eval_time: 5m
    alertname: FuseboxGroupStalled
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, exported_namespace: team, group: trainer, condition: Stalled}
      exp_annotations:
        summary: "Group team/trainer needs manual action."
        description: "The condition Stalled says what to do: kubectl describe fgrp trainer -n team"
- name: the alert of a stalled group has its own message, and goes on firing when the scheduler's words change
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Stalled"}', values: "1x6 0x3"}
  - {series: 'fusebox_failuregroup_stalled{namespace="team",group="trainer",reason="MembersCannotStart",message="3 Insufficient cpu."}', values: "1x4 stale"}
  - {series: 'fusebox_failuregroup_stalled{namespace="team",group="trainer",reason="MembersCannotStart",message="4 Insufficient cpu."}', values: "_x5 1 1 stale"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",exported_namespace="ml",group="trainer",condition="Stalled"}', values: "1x6 0x3"}
  - {series: 'fusebox_failuregroup_stalled{namespace="team",exported_namespace="ml",group="trainer",reason="ReplacementsCannotStart",message="Set forceDelete."}', values: "1x6 stale"}
  alert_rule_test:
  - eval_time: 5m
    alertname: FuseboxGroupStalled
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer, condition: Stalled}
      exp_annotations:
        summary: "Group team/trainer needs manual action."
        description: "MembersCannotStart: 4 Insufficient cpu. See: kubectl describe fgrp trainer -n team"
    - exp_labels: {severity: warning, namespace: ml, exported_namespace: ml, group: trainer, condition: Stalled}
      exp_annotations:
        summary: "Group ml/trainer needs manual action."
        description: "ReplacementsCannotStart: Set forceDelete. See: kubectl describe fgrp trainer -n ml"
  - {eval_time: 8m, alertname: FuseboxGroupStalled, exp_alerts: []}
- name: a group that kept failing fires no alert once it has ended
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_epoch{namespace="team",group="trainer"}', values: "1+1x6 stale"}
  - {series: 'fusebox_failuregroup_incident_epoch{namespace="team",group="trainer"}', values: "0+1x6 stale"}
  alert_rule_test:
  - {eval_time: 8m, alertname: FuseboxGroupBurnsAgainAndAgain, exp_alerts: []}
- name: a job fails once, is preempted and admitted four times, and then stays suspended
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_epoch{namespace="team",group="trainer"}', values: "1 2 2 3 3 4 4 5 5 6x40"}
  - {series: 'fusebox_failuregroup_incident_epoch{namespace="team",group="trainer"}', values: "0 1x48"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Ready"}', values: "1 1 -1 1 -1 1 -1 1 -1 1 -1x39"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="FuseIntact"}', values: "1 1 -1 1 -1 1 -1 1 -1 1 -1x39"}
  alert_rule_test:
  - {eval_time: 40m, alertname: FuseboxGroupBurnsAgainAndAgain, exp_alerts: []}
  - {eval_time: 40m, alertname: FuseboxGroupBurnt, exp_alerts: []}
  - {eval_time: 40m, alertname: FuseboxMembersMissing, exp_alerts: []}
- name: a first checkpoint of a minute, then a hang
  interval: 1m
  input_series:
  - {series: 'fusebox_group_hang_seconds{namespace="team",group="trainer"}', values: "0 60 0 60+60x9"}
  alert_rule_test:
  - {eval_time: 1m, alertname: FuseboxMemberHangs, exp_alerts: []}
  - eval_time: 5m
    alertname: FuseboxMemberHangs
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer}
      exp_annotations:
        summary: "Group team/trainer has hung for 3m 0s."
        description: "Fusebox ends the hang only under a limit in detection.hang. See what the job waits for: kubectl fusebox why trainer -n team"
- name: no operator runs at all
  interval: 1m
  input_series: []
  alert_rule_test:
  - eval_time: 5m
    alertname: FuseboxNoLeader
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: "No replica of the Fusebox operator leads."
        description: "Agents still detect failures, but no epoch begins and nothing is repaired. Check the operator's pods and their logs."
- name: a leader keeps its agents in an outage, and still does after another replica has taken over
  interval: 1m
  input_series:
  - {series: 'fusebox_leader{pod="operator-a"}', values: "1x5 0x25"}
  - {series: 'fusebox_leader{pod="operator-b"}', values: "0x15 1x15"}
  - {series: 'fusebox_agents_attached{pod="operator-a"}', values: "5x30"}
  - {series: 'fusebox_agents_attached{pod="operator-b"}', values: "0x15 1x15"}
  alert_rule_test:
  - {eval_time: 15m, alertname: FuseboxAgentsWithFormerLeader, exp_alerts: []}
  - eval_time: 20m
    alertname: FuseboxAgentsWithFormerLeader
    exp_alerts:
    - exp_labels: {severity: warning, pod: operator-a}
      exp_annotations:
        summary: "Replica operator-a of the Fusebox operator no longer leads, but still has agents."
        description: "Their groups begin no epoch and are not repaired. Delete that pod, and check that the replicas reach each other on port 7443."
- name: everything goes wrong
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="FuseIntact"}', values: "0x120"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Ready"}', values: "0x120"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="trainer",condition="Stalled"}', values: "1x120"}
  - {series: 'fusebox_failuregroup_epoch{namespace="team",group="trainer"}', values: "1+1x120"}
  - {series: 'fusebox_failuregroup_incident_epoch{namespace="team",group="trainer"}', values: "0+1x120"}
  - {series: 'fusebox_operator_attached{pod="trainer-0"}', values: "0x120"}
  - {series: 'fusebox_leader{pod="operator-a"}', values: "0x120"}
  - {series: 'fusebox_certificate_expiry_seconds{pod="trainer-0"}', values: "20000x120"}
  - {series: 'fusebox_nodes_held{pod="operator-a"}', values: "2x120"}
  - {series: 'fusebox_breaker_state{pod="operator-a"}', values: "2x120"}
  alert_rule_test:
  - eval_time: 90m
    alertname: FuseboxGroupBurnt
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer, condition: FuseIntact}
      exp_annotations:
        summary: "Group team/trainer has not been intact for two minutes. It has not formed, or not formed again after a failure."
        description: "Fusebox waits for its members. The condition Ready names them: kubectl describe fgrp trainer -n team"
  - eval_time: 90m
    alertname: FuseboxGroupBurnsAgainAndAgain
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer}
      exp_annotations:
        summary: "Group team/trainer keeps failing. It has begun 60 epochs in an hour."
        description: "See which members fail: kubectl fusebox why trainer -n team"
  - eval_time: 90m
    alertname: FuseboxMembersMissing
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer, condition: Ready}
      exp_annotations:
        summary: "Group team/trainer has had too few members for ten minutes."
        description: "The condition Ready names the missing pods: kubectl describe fgrp trainer -n team"
  - eval_time: 90m
    alertname: FuseboxGroupStalled
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: trainer, condition: Stalled}
      exp_annotations:
        summary: "Group team/trainer needs manual action."
        description: "The condition Stalled says what to do: kubectl describe fgrp trainer -n team"
  - eval_time: 90m
    alertname: FuseboxAgentWithoutOperator
    exp_alerts:
    - exp_labels: {severity: info, pod: trainer-0}
      exp_annotations:
        summary: "The agent of pod trainer-0 has not reached the operator for ten minutes."
        description: "It still detects failures, but cannot join a new epoch. Check the operator, and network policies for port 7443."
  - eval_time: 90m
    alertname: FuseboxNoLeader
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: "No replica of the Fusebox operator leads."
        description: "Agents still detect failures, but no epoch begins and nothing is repaired. Check the operator's pods and their logs."
  - eval_time: 90m
    alertname: FuseboxCertificateAgeing
    exp_alerts:
    - exp_labels: {severity: warning, pod: trainer-0}
      exp_annotations:
        summary: "The certificate of pod trainer-0 was not renewed, and expires in 5h 33m 20s."
        description: "Other members will then reject this agent. Its log says why the renewal fails."
  - eval_time: 90m
    alertname: FuseboxNodeHeld
    exp_alerts:
    - exp_labels: {severity: warning, pod: operator-a}
      exp_annotations:
        summary: "Fusebox has kept nodes cordoned, tainted or with a remediator for an hour. Nodes held now: 2."
        description: "It releases a silent node when it is healthy again, and a bad node after an hour or more. Repair or delete the nodes that have the annotation fusebox.dev/cordoned-by or fusebox.dev/remediated-by. A mark that ends in avoid.taint is that of a node that is only avoided, and does not count."
  - eval_time: 90m
    alertname: FuseboxBreakerOpen
    exp_alerts:
    - exp_labels: {severity: critical, pod: operator-a}
      exp_annotations:
        summary: "Too many nodes fail at once, so Fusebox holds most repairs back. It still replaces the lost pods of unattended jobs."
        description: "Other repairs resume when the nodes are back. Look for a shared cause, such as the network or the control plane."
- name: a command that waits for a group fires an alert after five minutes
  interval: 1m
  input_series:
  - {series: 'fusebox_commands_without_group{namespace="team"}', values: "2x7"}
  - {series: 'fusebox_commands_without_group{namespace="brief"}', values: "1 1 stale"}
  alert_rule_test:
  - eval_time: 6m
    alertname: FuseboxCommandWithoutGroup
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team}
      exp_annotations:
        summary: "Commands in namespace team have waited for a group for five minutes, and hold their resources."
        description: "Their logs and the events of their workload say why: kubectl get events -n team --field-selector type=Warning"
- name: a broken link, a pod out of its Services and a repair each fire an alert, which ends by itself
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="store",condition="LinksHealthy"}', values: "1 0x9 1x20"}
  - {series: 'fusebox_failuregroup_condition{namespace="team",group="brief",condition="LinksHealthy"}', values: "1x4 0 1x25"}
  - {series: 'fusebox_failuregroup_marked_pods{namespace="team",group="store"}', values: "0 1x9 0x20"}
  - {series: 'fusebox_failuregroup_marked_pods{namespace="team",group="brief"}', values: "0x4 1 0x25"}
  - {series: 'fusebox_failuregroup_last_repair_timestamp_seconds{namespace="team",group="store"}', values: "_x3 170x27"}
  alert_rule_test:
  - eval_time: 5m
    alertname: FuseboxLinkBroken
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: store, condition: LinksHealthy}
      exp_annotations:
        summary: "Some members of group team/store have not reached each other for two minutes."
        description: "Kubernetes sees no such fault. Check the network between the pods that this names: kubectl fusebox matrix store -n team"
  - {eval_time: 25m, alertname: FuseboxLinkBroken, exp_alerts: []}
  - eval_time: 5m
    alertname: FuseboxPodOutOfServices
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, group: store}
      exp_annotations:
        summary: "Fusebox has taken a failed pod of group team/store out of its Services."
        description: "The pod returns when it has recovered. See what failed, and what blocks its repair: kubectl fusebox why store -n team"
  - {eval_time: 25m, alertname: FuseboxPodOutOfServices, exp_alerts: []}
  - eval_time: 5m
    alertname: FuseboxRepairMade
    exp_alerts:
    - exp_labels: {severity: info, namespace: team, group: store}
      exp_annotations:
        summary: "Fusebox has repaired a pod or node of group team/store in the last 15 minutes."
        description: "See what failed, and what Fusebox did: kubectl fusebox why store -n team"
  - {eval_time: 25m, alertname: FuseboxRepairMade, exp_alerts: []}
- name: a slower job fires an alert at once, which ends with the slowdown
  interval: 1m
  input_series:
  - {series: 'fusebox_failuregroup_slowdown_ratio{namespace="fusebox-system",exported_namespace="team",group="train"}', values: "_x3 1.25x5 stale"}
  alert_rule_test:
  - {eval_time: 2m, alertname: FuseboxJobSlower, exp_alerts: []}
  - eval_time: 3m
    alertname: FuseboxJobSlower
    exp_alerts:
    - exp_labels: {severity: warning, namespace: team, exported_namespace: team, group: train}
      exp_annotations:
        summary: "The job of group team/train takes 25% longer than usual."
        description: "See since when, what that has cost, and the suspects: kubectl fusebox why train -n team. If the new pace is intended, accept it with kubectl fusebox resume."
  - {eval_time: 10m, alertname: FuseboxJobSlower, exp_alerts: []}
