# Every field of a FailureGroup's spec with its default, and what it means in a word; docs/reference/failuregroup.md has the rest.
# Only the selector is required. As it is, this group is watched and told of failures, and nothing is touched.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: trainer
  # Given a new value, whatever it is, a group goes on that waits for a person (Stalled: BudgetExhausted, ReformManual).
  # annotations: {fusebox.dev/resume: "2026-11-25, looked into by Kim"}
spec:
  selector:                                  # cannot be changed later
    matchLabels: {app: trainer}
  minMembers: 2                              # with fusebox-run, 2 stands for all pods
  elastic: false                             # with true, it stands for two
  detection:
    detector: PhiAccrual                     # Ping | HeartbeatDeadline | PhiAccrual | ChenEstimate | HeartbeatPath | GossipCounter
    heartbeatIntervalMilliseconds: 200
    timeoutMilliseconds: 1000                # of Ping and HeartbeatDeadline
    phiThresholdMilli: 8000                  # thousandths
    observersPerMember: 5
    indirectProbes: 3
    suspicionTimeoutMilliseconds: 250        # with fusebox-run, this default stands for 10000
    refusedTimeoutMilliseconds: 0            # a process that was killed
    unresponsiveTimeoutMilliseconds: 2000    # a frozen process; with fusebox-run, this default stands for 60000
    startupGraceSeconds: 30
    onLinkFailure: Tolerate                  # Tolerate | Burn
    application:                             # no default; one of httpGet, tcpSocket, grpc, progress
      httpGet: {path: /healthz, port: 8080}
      periodMilliseconds: 1000
      timeoutMilliseconds: 500
      failureThreshold: 3
    hang:
      reportAfterSeconds: 2
      # burnAfterSeconds: 600                # no default; without it, hangs are only reported
      # burnWhenAllWaitAfterSeconds: 900     # no default; for a stuck kernel or link
      # burnWhenLifelessAfterSeconds: 120    # no default; a pause that visibly works may be longer
  onLeave: Continue                          # Continue | Burn
  fate: Notify                               # None | Notify | RestartContainers | RestartPods
  reform: Automatic                          # Automatic | Manual
  remediation:
    mode: Observe                            # Observe | DryRun | Enforce
    podAction: Restart                       # None | Restart | Evict | Delete
    forceDelete: false                       # of pods on a dead node; docs/guides/repairs.md states the risk
    replace: false                           # for a job or a model server, in place of podAction
    maxSecondsWithoutProgress: 3300          # for which a job that has worked may keep failing, in every mode
    # unsavedWorkSeconds: 3600               # no default; lets a job that has become slower leave a degraded node
    patienceSeconds: 30                      # for the kubelet to mend a pod first
    nodeAction: None                         # None | Cordon | Taint | RemediationTemplate
    # Goes with nodeAction RemediationTemplate, and with no other:
    # remediationTemplate: {apiVersion: self-node-remediation.medik8s.io/v1alpha1, kind: SelfNodeRemediationTemplate, name: automatic}
    maxUnhealthy: 25%                        # or a number of members
    restartDelayMilliseconds: 0
    actOnPeersOnly: false
    maxActions: 5                            # in windowSeconds
    windowSeconds: 3600
    minIntervalSeconds: 60
    stormCooldownSeconds: 60
    healthyDelaySeconds: 30
    nodeConditions: []  # faults that other tools report, such as {type: KernelDeadlock}
    # Do not list pauses in a manifest, not even as an empty list: each apply would undo `kubectl fusebox pause`.
