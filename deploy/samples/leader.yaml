# A leader and two followers as a StatefulSet: when one of them fails, all begin again, and each knows who leads.
# Needs Kubernetes >= 1.36 for the label fusebox.dev/inject; before, add deploy/sidecar-snippet.yaml as in run.yaml.
#   kubectl apply -f deploy/samples/leader.yaml
#   kubectl -n fusebox-leader logs -l app=store -f --prefix
apiVersion: v1
kind: Namespace
metadata:
  name: fusebox-leader
  labels:
    fusebox.dev/inject: "true"
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: fusebox.dev/v1alpha1
kind: FailureGroup
metadata:
  name: store
  namespace: fusebox-leader
spec:
  selector:
    matchLabels:
      app: store
  minMembers: 3
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
  namespace: fusebox-leader
spec:
  replicas: 3
  serviceName: store
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: store
  template:
    metadata:
      labels:
        app: store
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 5
      containers:
      - name: store
        image: busybox:1.37
        command: [/var/run/fusebox/bin/fusebox-run, --wait-for-all=false, --]   # a leader never finishes
        args:
        - sh
        - -ec
        - |
          if [ "$FUSEBOX_RANK" = 0 ]; then
            echo "leads $FUSEBOX_MEMBERS in epoch $FUSEBOX_EPOCH"
            echo "the leader of epoch $FUSEBOX_EPOCH is well" >/tmp/index.html
            exec httpd -f -p 8080 -h /tmp
          fi
          until wget -qO- "http://$FUSEBOX_LEADER_ADDRESS:8080/"; do sleep 1; done
          while wget -qO /dev/null "http://$FUSEBOX_LEADER_ADDRESS:8080/"; do sleep 5; done
        resources:
          requests: {cpu: 10m, memory: 16Mi}
          limits: {memory: 64Mi}
        securityContext:
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {sizeLimit: 1Mi}
