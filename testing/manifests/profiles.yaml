apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata: {name: replaces}
spec:
  extends: training
  remediation: {mode: Enforce, replace: true}
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata: {name: keeps}
spec:
  extends: unattended
  remediation: {replace: false}
---
apiVersion: batch/v1
kind: Job
metadata: {name: replaced, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  parallelism: 2
  template:
    metadata: {labels: {fusebox.dev/group: replaces, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: kept}
spec:
  parallelism: 2
  template:
    metadata: {labels: {fusebox.dev/group: keeps, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata: {name: replaces-servers}
spec:
  extends: serving
  remediation: {mode: Enforce, replace: true, podAction: None}
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: server}
spec:
  leaderWorkerTemplate:
    size: 2
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      metadata: {labels: {fusebox.dev/group: replaces-servers}}
      spec: {containers: [{name: app, command: [serve]}]}
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: single-pods, annotations: {expected: "Warning PodsNotReplaceable"}}
spec:
  leaderWorkerTemplate:
    size: 2
    restartPolicy: None
    workerTemplate:
      metadata: {labels: {fusebox.dev/group: replaces-servers}}
      spec: {containers: [{name: app, command: [serve]}]}
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: no-server, annotations: {expected: "Warning PodsNotReplaceable"}}
spec:
  leaderWorkerTemplate:
    size: 2
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      metadata: {labels: {fusebox.dev/group: replaces}}
      spec: {containers: [{name: app, command: [serve]}]}
