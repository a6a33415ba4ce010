# A queued JobSet. Apply it through `kubectl fusebox inject`, so that Kueue counts the agents.
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: train
  labels:
    kueue.x-k8s.io/queue-name: jobs
spec:
  failurePolicy:
    maxRestarts: 100
    rules:
    - {name: givenUp, action: FailJobSet, onJobFailureReasons: [PodFailurePolicy]}
  replicatedJobs:
  - name: workers
    template:
      spec:
        completions: 2
        parallelism: 2
        backoffLimitPerIndex: 0
        maxFailedIndexes: 0
        podFailurePolicy:
          rules:
          - action: Ignore
            onPodConditions: [{type: DisruptionTarget, status: "True"}]
          - action: FailJob
            onExitCodes: {operator: In, values: [119]}
        template:
          metadata:
            labels:
              fusebox.dev/group: unattended
              fusebox.dev/run: torchrun
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 10
            containers:
            - name: train
              image: python:3.15-slim
              command: [sh, -c, 'echo "rank $RANK of $WORLD_SIZE runs"; exec sleep 3600']
              # With its own ranks, the job also starts while Fusebox's operator is down.
              env:
              - name: RANK
                valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}
              - {name: WORLD_SIZE, value: "2"}
              - {name: MASTER_ADDR, value: train-workers-0-0.train}
              - {name: MASTER_PORT, value: "29500"}
              resources:
                requests: {cpu: 20m, memory: 32Mi}
