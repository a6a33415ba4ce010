apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: no-restart, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: restarts-multiply}
spec:
  failurePolicy: {maxRestarts: 12}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 1
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: too-few-restarts, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  failurePolicy: {maxRestarts: 11}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 1
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: index-is-given-up, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  failurePolicy: {maxRestarts: 30}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimitPerIndex: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: index-is-given-up-later, annotations: {expected: "Warning EndsAtReplacement"}}
spec:
  failurePolicy: {maxRestarts: 30}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimitPerIndex: 3
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: index-fails-the-job}
spec:
  failurePolicy: {maxRestarts: 30}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimitPerIndex: 0
        maxFailedIndexes: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: rule-fails-the-set, annotations: {expected: "Error PodsNotReplaceable"}}
spec:
  failurePolicy: {maxRestarts: 30, rules: [{action: FailJobSet}]}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: rule-for-another-reason}
spec:
  failurePolicy: {maxRestarts: 30, rules: [{action: FailJobSet, onJobFailureReasons: [DeadlineExceeded]}]}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: free-restart-of-one-job}
spec:
  failurePolicy: {rules: [{action: RestartJobAndIgnoreMaxRestarts}]}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: free-restart-behind-a-pattern, annotations: {expected: "Error EndsAtReplacement"}}
spec:
  failurePolicy: {rules: [{action: RestartJobSetAndIgnoreMaxRestarts, onJobFailureMessagePatterns: [code 42]}]}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: unlabelled-role-names-its-node}
spec:
  failurePolicy: {maxRestarts: 30, rules: [{action: FailJobSet, targetReplicatedJobs: [board]}]}
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 0
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
  - name: board
    template:
      spec:
        template:
          metadata: {labels: {}}
          spec: {restartPolicy: Never, nodeName: a, containers: [{name: app, command: [train]}]}
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: later-role, annotations: {expected: "Error PodsLeftOut"}}
spec:
  replicatedJobs:
  - name: worker
    template:
      spec:
        parallelism: 2
        backoffLimit: 25
        template:
          metadata: {labels: {fusebox.dev/group: unattended, fusebox.dev/run: torchrun}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
  - name: report
    template:
      spec:
        template:
          metadata: {labels: {fusebox.dev/group: unattended}}
          spec: {restartPolicy: Never, containers: [{name: app, command: [train]}]}
    dependsOn: [{name: worker, status: Complete}]
