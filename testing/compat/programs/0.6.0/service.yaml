# A clustered service whose members are restarted when they fail their check. A member passes it while its file
# /dev/shm/healthz exists.
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: store
spec:
  selector:
    matchLabels: {app: store}
  detection:
    suspicionTimeoutMilliseconds: 10000
    unresponsiveTimeoutMilliseconds: 60000
    refusedTimeoutMilliseconds: 0
    application:
      httpGet: {port: 8080, path: /healthz}
      timeoutMilliseconds: 1000
      failureThreshold: 10
  remediation:
    mode: Enforce
    podAction: Restart
    nodeAction: Cordon
    actOnPeersOnly: true
    patienceSeconds: 3
    minIntervalSeconds: 0
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels:
        app: store
        fusebox.dev/inject: "true"
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: store
        image: busybox:1.37
        command:
        - sh
        - -c
        - |
          trap exit TERM
          cd /dev/shm
          : >healthz
          echo serves
          busybox httpd -f -p 8080 &
          wait
        startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 600}
