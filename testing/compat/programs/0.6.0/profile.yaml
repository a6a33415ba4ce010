# A profile that extends a built-in one.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroupProfile
metadata:
  name: slow-saves
spec:
  extends: unattended
  detection:
    hang: {burnWhenLifelessAfterSeconds: 900}
  remediation:
    maxSecondsWithoutProgress: 7200
  keepAfterEndSeconds: 604800
