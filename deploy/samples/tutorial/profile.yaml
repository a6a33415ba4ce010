# The profile of docs/start/tutorial.md, for pods with the label fusebox.dev/group: restart-hangs.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata:
  name: restart-hangs
spec:
  extends: training
  detection:
    hang:
      burnAfterSeconds: 300              # one rank hangs
      burnWhenAllWaitAfterSeconds: 600   # all ranks wait, as after a stuck link
