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
