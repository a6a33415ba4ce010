# A JobSet without Fusebox that preempts train.yaml.
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: urgent
  labels:
    kueue.x-k8s.io/queue-name: jobs
    kueue.x-k8s.io/priority-class: try-kueue-urgent
spec:
  replicatedJobs:
  - name: workers
    template:
      spec:
        template:
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: urgent
              image: python:3.15-slim
              command: [sleep, "3600"]
              resources:
                requests: {cpu: 200m}
