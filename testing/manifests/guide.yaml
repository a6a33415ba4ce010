apiVersion: batch/v1
kind: Job
metadata: {name: guide}
spec:
  parallelism: 2
  backoffLimitPerIndex: 25
  maxFailedIndexes: 0
  podFailurePolicy:
    rules:
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
    - {action: FailJob, onExitCodes: {operator: In, values: [119]}}
  template:
    metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
    spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: guide-in-a-jobset}
spec:
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimitPerIndex: 25
        maxFailedIndexes: 0
        podFailurePolicy:
          rules:
          - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
          - {action: FailJob, onExitCodes: {operator: In, values: [119]}}
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: guide-as-a-jobset-stores-it}
spec:
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimitPerIndex: 25
        maxFailedIndexes: 0
        podFailurePolicy:
          rules:
          - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: ""}]}
          - {action: FailJob, onExitCodes: {operator: In, values: [119]}}
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
