apiVersion: batch/v1
kind: Job
metadata: {name: default-limit, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  parallelism: 2
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: no-retry, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  parallelism: 2
  backoffLimit: 0
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: every-code-is-fatal, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  parallelism: 2
  podFailurePolicy:
    rules:
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
    - {action: FailJob, onExitCodes: {operator: NotIn, values: [0]}}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: just-too-few, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  parallelism: 2
  backoffLimit: 24
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: just-enough}
spec:
  parallelism: 2
  backoffLimit: 25
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: total-is-lower, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  parallelism: 2
  backoffLimit: 0
  backoffLimitPerIndex: 3
  template:
    metadata: {annotations: {fusebox.dev/run-options: --restarts=3}, labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: index-is-lower, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  parallelism: 2
  backoffLimit: 3
  backoffLimitPerIndex: 0
  template:
    metadata: {annotations: {fusebox.dev/run-options: --restarts=3}, labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: index-lifts-the-default}
spec:
  parallelism: 2
  backoffLimitPerIndex: 25
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: ignored-disruption}
spec:
  parallelism: 2
  backoffLimit: 0
  podFailurePolicy:
    rules:
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
    - {action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}
  template:
    metadata: {annotations: {fusebox.dev/run-options: --restarts=3}, labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: signal-matches-first, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  parallelism: 2
  podFailurePolicy:
    rules:
    - {action: FailJob, onExitCodes: {operator: NotIn, values: [1]}}
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: rule-for-another-container}
spec:
  parallelism: 2
  podFailurePolicy:
    rules:
    - {action: FailJob, onExitCodes: {containerName: other, operator: NotIn, values: [1]}}
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: dead-node-has-no-exit-code, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  parallelism: 2
  podFailurePolicy:
    rules:
    - {action: Ignore, onExitCodes: {operator: In, values: [137, 143]}}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: disruption-fails-the-index, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  parallelism: 2
  backoffLimitPerIndex: 30
  podFailurePolicy:
    rules:
    - {action: FailIndex, onPodConditions: [{type: DisruptionTarget}]}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: named-node, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  parallelism: 2
  backoffLimit: 25
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, nodeName: a, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: every-taint, annotations: {expected: "Warning PodsNotReplaceable"}}
spec:
  parallelism: 2
  backoffLimit: 25
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, tolerations: [{operator: Exists}], containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: not-wrapped, annotations: {expected: "Warning PodsNotReplaceable"}}
spec:
  parallelism: 2
  backoffLimit: 0
  template:
    metadata: {labels: {fusebox.dev/group: unattended}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: training-replaces-nothing}
spec:
  parallelism: 2
  backoffLimit: 0
  template:
    metadata: {labels: {fusebox.dev/group: training, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, nodeName: a, containers: [{name: app, command: [train]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: work-queue, annotations: {expected: "Error GroupNotCreated"}}
spec:
  parallelism: 2
  completions: 9
  template:
    metadata: {labels: {fusebox.dev/group: training}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
