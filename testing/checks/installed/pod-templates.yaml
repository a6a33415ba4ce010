# Pod templates for test_injection.py, which fills in image and command.
#   owner: the workload's kind (Pod)    skipped: part of the reason why it gets no agent    runs: false if no node here can run it
best-effort:
  spec: {containers: [{name: app}]}
web:
  owner: Deployment
  spec:
    containers:
    - name: app
      ports: [{name: http, containerPort: 8080}]
      readinessProbe: {exec: {command: [sleep, "0"]}}
      resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
database:
  owner: StatefulSet
  metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: cache}}
  spec:
    securityContext: {runAsUser: 999, fsGroup: 999}
    initContainers: [{name: prepare, command: [sleep, "0"]}]
    containers: [{name: app, volumeMounts: [{name: cache, mountPath: /cache}]}, {name: exporter}]
    volumes: [{name: cache, emptyDir: {}}]
batch:
  owner: Job
  spec: {restartPolicy: Never, automountServiceAccountToken: false, containers: [{name: app}]}
node-exporter:
  owner: DaemonSet
  skipped: hostNetwork
  spec: {hostNetwork: true, containers: [{name: app}]}
log-collector:
  owner: DaemonSet
  spec:
    securityContext: {runAsUser: 0}
    containers: [{name: app, volumeMounts: [{name: run, mountPath: /var/run, readOnly: true}]}]
    automountServiceAccountToken: false
    volumes: [{name: run, emptyDir: {}}]
gpu-training:
  owner: Job
  metadata: {labels: {fusebox.dev/restart-in-place: "false"}}
  spec:
    restartPolicy: OnFailure
    tolerations: [{key: nvidia.com/gpu, operator: Exists}]
    containers:
    - {name: app, resources: {limits: {cpu: "1", memory: 1Gi, nvidia.com/gpu: 1}}, volumeMounts: [{name: shm, mountPath: /dev/shm}]}
    volumes: [{name: shm, emptyDir: {medium: Memory}}]
warm:
  runs: false
  spec:
    containers:
    - {name: app, command: [/var/run/fusebox/bin/fusebox-run, --warm, --, python, train.py]}
    - {name: second, command: [/var/run/fusebox/bin/fusebox-run], args: [--warm, python, serve.py]}
warm-with-exporter:
  runs: false
  spec: {containers: [{name: app, command: [/var/run/fusebox/bin/fusebox-run, --warm, python, train.py]}, {name: exporter}]}
warm-with-hook:
  runs: false
  spec:
    containers:
    - name: app
      command: [/var/run/fusebox/bin/fusebox-run, --warm, python, train.py]
      lifecycle: {postStart: {exec: {command: [register]}}}
cold:
  runs: false
  spec: {containers: [{name: app, command: [/var/run/fusebox/bin/fusebox-run, python, train.py]}]}
guaranteed:
  spec:
    initContainers: [{name: prepare, command: [sleep, "0"], resources: {limits: {cpu: 100m, memory: 32Mi}}}]
    containers: [{name: app, resources: {requests: {cpu: "0.1", memory: "67108864"}, limits: {cpu: 100m, memory: 64Mi}}}]
cpu-quota:
  spec:
    activeDeadlineSeconds: 3600
    containers: [{name: app, resources: {requests: {cpu: 10m}, limits: {cpu: "1"}}}]
pod-resources:
  spec:
    resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: "2", memory: 1Gi}}
    containers: [{name: app, resources: {requests: {cpu: 100m, memory: 1Gi}}}]
pod-resources-guaranteed:
  spec: {resources: {limits: {cpu: 300m, memory: 512Mi}}, containers: [{name: app}]}
pod-resources-empty:
  spec: {resources: {}, containers: [{name: app, resources: {limits: {cpu: 100m, memory: 32Mi}}}]}
pod-resources-small:
  skipped: no room
  spec: {resources: {limits: {memory: 64Mi}}, containers: [{name: app}]}
openshift:
  metadata: {labels: {scc: restricted-v2}}
  spec:
    securityContext: {fsGroup: 1000680000}
    containers: [{name: app, securityContext: {runAsUser: 1000680000, runAsNonRoot: true}}]
openshift-unassigned:
  metadata: {labels: {scc: restricted-v2}}
  spec: {containers: [{name: app}]}
kept-volumes:
  spec:
    containers: [{name: app, volumeMounts: [{name: fusebox-files, mountPath: /var/run/fusebox}]}]
    volumes: [{name: fusebox-state, emptyDir: {}}, {name: fusebox-files, emptyDir: {}}]
foreign-volume:
  skipped: not an emptyDir
  spec: {containers: [{name: app}], volumes: [{name: fusebox-state, configMap: {name: none, optional: true}}]}
memberlist:
  skipped: "7946"
  spec: {containers: [{name: app, ports: [{name: gossip, containerPort: 7946}]}]}
istio:
  metadata: {labels: {sidecar.istio.io/inject: "true"}}
  spec: {containers: [{name: app}, {name: istio-proxy, securityContext: {runAsUser: 1337}}]}
linkerd-native:
  metadata: {annotations: {linkerd.io/inject: enabled}}
  spec: {initContainers: [{name: linkerd-proxy, restartPolicy: Always}], containers: [{name: app}]}
private-registry:
  spec: {imagePullSecrets: [{name: own}], containers: [{name: app}]}
shared-processes:
  spec: {shareProcessNamespace: true, containers: [{name: app, securityContext: {readOnlyRootFilesystem: true}}]}
windows:
  skipped: Linux
  runs: false
  spec: {os: {name: windows}, containers: [{name: app}]}
windows-selector:
  skipped: Linux
  runs: false
  spec: {nodeSelector: {kubernetes.io/os: windows}, containers: [{name: app}]}
windows-affinity:
  skipped: Linux
  runs: false
  spec:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [windows]}]}]
    containers: [{name: app}]
mainframe:
  skipped: arm64
  runs: false
  spec: {nodeSelector: {kubernetes.io/arch: s390x}, containers: [{name: app}]}
static:
  skipped: static pod
  runs: false
  metadata: {annotations: {kubernetes.io/config.mirror: x}}
  spec: {nodeName: none, containers: [{name: app}]}
