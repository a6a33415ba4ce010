# A JobSet (jobset.x-k8s.io) whose pods live and die together.
# Apply it to a namespace with the label fusebox.dev/inject=true.
# This is a template: use your own image and program. The image below has no train.py, and has not been tested.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: train
spec:
  selector:
    matchLabels:
      jobset.sigs.k8s.io/jobset-name: train
  minMembers: 4
  # Patient settings: a hiccup costs the job nothing, and a killed pod is known at once. See docs/guides/tuning.md.
  detection:
    suspicionTimeoutMilliseconds: 10000      # a pod without network
    unresponsiveTimeoutMilliseconds: 60000   # a frozen pod, or an agent that stalls or restarts
    refusedTimeoutMilliseconds: 0            # a killed pod
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata:
  name: train
spec:
  replicatedJobs:
  - name: workers
    template:
      spec:
        completionMode: Indexed
        completions: 4
        parallelism: 4
        backoffLimit: 2147483647   # a restart in place counts once for each container of each pod
        template:
          spec:
            restartPolicy: OnFailure
            containers:
            - name: train
              image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
              # Put fusebox-run in front of your command.
              command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --wait-for-all, --, python, train.py]
