# A LeaderWorkerSet (leaderworkerset.x-k8s.io), one leader and three workers that live and die together.
# Apply it to a namespace with the label fusebox.dev/inject=true.
# Each further replica needs a FailureGroup of its own, with group-index 1, 2 and so on.
# This is a template: use your own image and program. The image below has no serve.py, and has not been tested.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: serve-0
spec:
  selector:
    matchLabels:
      leaderworkerset.sigs.k8s.io/name: serve
      leaderworkerset.sigs.k8s.io/group-index: "0"
  minMembers: 4
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata:
  name: serve
spec:
  replicas: 1
  leaderWorkerTemplate:
    size: 4
    # Keep this default: the operator repairs no pod of a LeaderWorkerSet. fusebox-run starts a failed command again
    # inside its container, which does not make the controller recreate the group.
    restartPolicy: RecreateGroupOnPodRestart
    workerTemplate:
      spec:
        containers:
        - name: serve
          image: pytorch/pytorch:2.7.1-cuda12.6-cudnn9-runtime
          # Give this container no liveness probe: the kubelet does not see a restart by fusebox-run, and would kill the
          # server while it loads again. Check the server with spec.detection.application of the FailureGroup instead.
          # Put fusebox-run in front of your command.
          command: [/var/run/fusebox/bin/fusebox-run, --torchrun, --, python, serve.py]
