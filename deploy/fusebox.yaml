# The Fusebox chart with its default values, but without injection, which needs Kubernetes 1.36.
# Written by tools/generate: change the chart, not this file.
#   kubectl apply --server-side -f deploy/fusebox.yaml
# A pod in the state ErrImageNeverPull is on a node that lacks its image: see docs/operate/registries.md.
apiVersion: v1
kind: Namespace
metadata:
  name: fusebox-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fusebox-operator
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
---
# The sidecar of this release, as a patch for a workload's pod template. The operator does not read this ConfigMap.
apiVersion: v1
kind: ConfigMap
metadata:
  name: fusebox-sidecar
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
data:
  # What kubectl fusebox inject needs besides the patches below.
  inject.yaml: |
    groupsByLabel: true
    wraps: true
    watchNamespaces: []
    imagePullSecrets: []
    readinessProbe:
      httpGet: {path: "/readyz", port: 7118}
      periodSeconds: 1
      failureThreshold: 1
      timeoutSeconds: 3600
    servingReadinessProbe:
      httpGet: {path: "/readyz?awaitGroup=10", port: 7118}
      periodSeconds: 1
      failureThreshold: 1
      timeoutSeconds: 3600
    warmPostStart:
      exec: {command: [/fusebox/bin/probe, --install, /var/run/fusebox]}
    wrappedPostStart:
      exec: {command: [/fusebox/bin/probe, --install, /var/run/fusebox]}
  sidecar-guaranteed.yaml: |
    spec:
      template:
        metadata:
          annotations:
            cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
        spec:
          initContainers:
          - args:
            - --operator=fusebox-operator.fusebox-system.svc:7443
            - --state-dir=/var/lib/fusebox
            - --files-dir=/var/run/fusebox
            - --restart-in-place
            - --local-prestop
            env:
            - name: FUSEBOX_POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: FUSEBOX_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: FUSEBOX_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: FUSEBOX_NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: FUSEBOX_POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            image: fusebox/agent:0.7.0
            imagePullPolicy: Never
            lifecycle:
              preStop:
                exec:
                  command:
                  - /fusebox/bin/fusebox-run
                  - --prestop
            name: fusebox-agent
            ports:
            - containerPort: 7946
              name: fusebox-peers
            - containerPort: 7118
              name: fusebox-health
            resources:
              limits:
                cpu: 250m
                memory: 128Mi
              requests:
                cpu: 250m
                memory: 128Mi
            restartPolicy: Always
            restartPolicyRules:
            - action: RestartAllContainers
              exitCodes:
                operator: In
                values:
                - 88
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
              runAsGroup: 65532
              runAsNonRoot: true
              runAsUser: 65532
              seccompProfile:
                type: RuntimeDefault
            startupProbe:
              exec:
                command:
                - /fusebox/bin/probe
                - "7118"
              failureThreshold: 60
              periodSeconds: 1
              timeoutSeconds: 5
            volumeMounts:
            - mountPath: /var/lib/fusebox
              name: fusebox-state
            - mountPath: /var/run/fusebox
              name: fusebox-files
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: fusebox-state
              readOnly: true
              subPath: none
            - mountPath: /var/run/secrets/fusebox.dev
              name: fusebox-identity
              readOnly: true
          volumes:
          - emptyDir:
              sizeLimit: 16Mi
            name: fusebox-state
          - emptyDir:
              sizeLimit: 16Mi
            name: fusebox-files
          - name: fusebox-identity
            projected:
              sources:
              - serviceAccountToken:
                  audience: fusebox.dev
                  expirationSeconds: 3600
                  path: token
              - configMap:
                  name: fusebox-authorities
                  optional: true
  sidecar-serving.yaml: |
    spec:
      template:
        metadata:
          annotations:
            cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
        spec:
          initContainers:
          - args:
            - --operator=fusebox-operator.fusebox-system.svc:7443
            - --state-dir=/var/lib/fusebox
            - --files-dir=/var/run/fusebox
            - --restart-in-place
            - --local-prestop
            env:
            - name: FUSEBOX_POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: FUSEBOX_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: FUSEBOX_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: FUSEBOX_NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: FUSEBOX_POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            image: fusebox/agent:0.7.0
            imagePullPolicy: Never
            lifecycle:
              preStop:
                exec:
                  command:
                  - /fusebox/bin/fusebox-run
                  - --prestop
            name: fusebox-agent
            ports:
            - containerPort: 7946
              name: fusebox-peers
            - containerPort: 7118
              name: fusebox-health
            readinessProbe:
              failureThreshold: 1
              httpGet:
                path: /readyz?awaitGroup=10
                port: 7118
              periodSeconds: 1
              timeoutSeconds: 2
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 100m
                memory: 96Mi
            restartPolicy: Always
            restartPolicyRules:
            - action: RestartAllContainers
              exitCodes:
                operator: In
                values:
                - 88
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
              runAsGroup: 65532
              runAsNonRoot: true
              runAsUser: 65532
              seccompProfile:
                type: RuntimeDefault
            startupProbe:
              exec:
                command:
                - /fusebox/bin/probe
                - "7118"
              failureThreshold: 60
              periodSeconds: 1
              timeoutSeconds: 5
            volumeMounts:
            - mountPath: /var/lib/fusebox
              name: fusebox-state
            - mountPath: /var/run/fusebox
              name: fusebox-files
            - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              name: fusebox-state
              readOnly: true
              subPath: none
            - mountPath: /var/run/secrets/fusebox.dev
              name: fusebox-identity
              readOnly: true
          volumes:
          - emptyDir:
              sizeLimit: 16Mi
            name: fusebox-state
          - emptyDir:
              sizeLimit: 16Mi
            name: fusebox-files
          - name: fusebox-identity
            projected:
              sources:
              - serviceAccountToken:
                  audience: fusebox.dev
                  expirationSeconds: 3600
                  path: token
              - configMap:
                  name: fusebox-authorities
                  optional: true
  sidecar.yaml: |
    spec:
      template:
        metadata:
          annotations:
            # Lets the cluster autoscaler remove the node despite these volumes. Keep any names that you already list here.
            cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
        spec:
          initContainers:
          # A native sidecar: it starts before the application and stops after it.
          - name: fusebox-agent
            image: fusebox/agent:0.7.0
            imagePullPolicy: Never
            restartPolicy: Always
            # Kubernetes >= 1.36: the agent's exit code 88 makes the kubelet restart all containers of this pod in place,
            # with the same UID and address, even while the API server is down.
            # On an older cluster, remove this rule and --restart-in-place.
            restartPolicyRules:
            - action: RestartAllContainers
              exitCodes: {operator: In, values: [88]}
            args:
            - --operator=fusebox-operator.fusebox-system.svc:7443
            - --state-dir=/var/lib/fusebox
            - --files-dir=/var/run/fusebox
            - --restart-in-place
            # The preStop hook below calls the agent on loopback, so no other pod can claim that this one terminates.
            - --local-prestop
            env:
            - {name: FUSEBOX_POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
            - {name: FUSEBOX_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: FUSEBOX_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: FUSEBOX_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: FUSEBOX_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            ports:
            - {name: fusebox-peers, containerPort: 7946}
            - {name: fusebox-health, containerPort: 7118}
            # Checks the local state and API, not the operator or other members. There is no liveness probe, because this
            # container must never decide whether the application runs. Only sidecar-serving.yaml has a readiness probe.
            startupProbe:
              exec: {command: [/fusebox/bin/probe, "7118"]}
              periodSeconds: 1
              timeoutSeconds: 5
              failureThreshold: 60
            # Runs before the application is stopped, so that its exit counts as a leave and not as a failure.
            lifecycle:
              preStop:
                exec: {command: [/fusebox/bin/fusebox-run, --prestop]}
            # For a Guaranteed pod, use sidecar-guaranteed.yaml in the ConfigMap fusebox-sidecar.
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 100m
                memory: 96Mi
            securityContext:
              runAsNonRoot: true
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
              seccompProfile:
                type: RuntimeDefault
              # Needed in pods that run as root. On OpenShift, remove both lines.
              runAsUser: 65532
              runAsGroup: 65532
            volumeMounts:
            - {name: fusebox-state, mountPath: /var/lib/fusebox}
            - {name: fusebox-files, mountPath: /var/run/fusebox}
            # Hides the application's API token, which Kubernetes would otherwise mount here.
            - {name: fusebox-state, subPath: none, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            - {name: fusebox-identity, mountPath: /var/run/secrets/fusebox.dev, readOnly: true}
          volumes:
          # The agent's state, kept across its restarts. No other container should mount it.
          - name: fusebox-state
            emptyDir: {sizeLimit: 16Mi}
          # The group's state as files; an application may mount it read-only at /var/run/fusebox.
          - name: fusebox-files
            emptyDir: {sizeLimit: 16Mi}
          # The token and CA certificates with which the agent gets its certificate. The pod starts without the ConfigMap.
          - name: fusebox-identity
            projected:
              sources:
              - serviceAccountToken: {audience: fusebox.dev, expirationSeconds: 3600, path: token}
              - configMap: {name: fusebox-authorities, optional: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: 0.7.0
  name: failuregroupprofiles.fusebox.dev
spec:
  group: fusebox.dev
  names:
    kind: FailureGroupProfile
    plural: failuregroupprofiles
    singular: failuregroupprofile
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.remediation.mode
      name: Mode
      type: string
    - jsonPath: .spec.readiness
      name: Readiness
      type: boolean
    - jsonPath: .spec.extends
      name: Extends
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: The settings of the FailureGroups for pods whose label fusebox.dev/group
              names this profile.
            properties:
              detection:
                default:
                  detector: PhiAccrual
                  heartbeatIntervalMilliseconds: 200
                  indirectProbes: 3
                  observersPerMember: 5
                  onLinkFailure: Tolerate
                  phiThresholdMilli: 8000
                  startupGraceSeconds: 30
                  timeoutMilliseconds: 1000
                description: How members are watched. The defaults detect a failure
                  within seconds, which suits a server. A group with fusebox-run gets
                  longer timeouts in their place.
                properties:
                  application:
                    description: How each agent checks its application. Without it,
                      the lifeline or a container's restart can still show a failure.
                    properties:
                      failureThreshold:
                        default: 3
                        description: Number of failed checks in a row after which
                          the application has failed. Counted after its first success.
                          1 to 100.
                        maximum: 100
                        minimum: 1
                        type: integer
                      grpc:
                        description: Calls grpc.health.v1.Health on 127.0.0.1, or
                          the pod's address if that refuses; SERVING passes.
                        properties:
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                        - port
                        type: object
                      httpGet:
                        description: Sends a GET to 127.0.0.1, or the pod's address
                          if that refuses; 200 to 399 passes.
                        properties:
                          path:
                            default: /
                            description: Path with query, printable ASCII without
                              spaces, such as /healthz.
                            maxLength: 1024
                            minLength: 1
                            pattern: ^/[!-~]*$
                            type: string
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                        - port
                        type: object
                      periodMilliseconds:
                        default: 1000
                        description: Time from the end of one check to the next, or
                          the period in which a progress call is due. 100 to 3600000
                          ms.
                        maximum: 3600000
                        minimum: 100
                        type: integer
                      progress:
                        description: 'After its first POST /v1/progress, a period
                          without one is a failed check. Write it as progress: {}.'
                        type: object
                      tcpSocket:
                        description: Connects to 127.0.0.1, or the pod's address if
                          that refuses. Without expect, an accepted connection passes,
                          even if the server hangs.
                        properties:
                          expect:
                            description: Text that the first 4096 bytes of the answer
                              must contain, written like send. A vertical bar separates
                              alternatives. It is no regular expression.
                            maxLength: 1024
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'expect takes ASCII text with the escapes \r,
                                \n, \0, \\ and \xFF: write other bytes so, in single
                                quotes'
                              rule: self.matches(r'^([\t\n\r -\[\]-~]|\\[0nr\\]|\\x[0-9a-fA-F]{2})*$')
                            - message: 'expect needs text on both sides of each bar:
                                remove the extra bar'
                              rule: '!self.startsWith(''|'') && !self.endsWith(''|'')
                                && !self.contains(''||'')'
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                          send:
                            description: Text to send first, with escapes for other
                              bytes. At most 1024 characters.
                            maxLength: 1024
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'send takes ASCII text with the escapes \r,
                                \n, \0, \\ and \xFF: write other bytes so, in single
                                quotes'
                              rule: self.matches(r'^([\t\n\r -\[\]-~]|\\[0nr\\]|\\x[0-9a-fA-F]{2})*$')
                        required:
                        - port
                        type: object
                        x-kubernetes-validations:
                        - message: 'send needs expect, because a server that hangs
                            still accepts bytes: add a part of its answer'
                          rule: '!has(self.send) || has(self.expect)'
                      timeoutMilliseconds:
                        default: 500
                        description: A check that takes longer fails. Not used by
                          progress. 10 to 60000 ms.
                        maximum: 60000
                        minimum: 10
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - message: 'application needs exactly one of httpGet, tcpSocket,
                        grpc and progress: keep one, remove the others'
                      rule: '[has(self.httpGet), has(self.tcpSocket), has(self.grpc),
                        has(self.progress)].filter(given, given).size() == 1'
                    - message: 'timeoutMilliseconds must be at most periodMilliseconds,
                        or checks would overlap: lower it, or raise the period'
                      rule: has(self.progress) || self.timeoutMilliseconds <= self.periodMilliseconds
                  detector:
                    default: PhiAccrual
                    description: The failure detector that observers run.
                    enum:
                    - ChenEstimate
                    - GossipCounter
                    - HeartbeatDeadline
                    - HeartbeatPath
                    - PhiAccrual
                    - Ping
                    type: string
                  hang:
                    description: When a job that makes no progress is reported, and
                      when that burns the fuse. Changes apply at once.
                    properties:
                      burnAfterSeconds:
                        description: The pause after which the fuse may burn, if the
                          job waits for a named member and is past its start. Choose
                          more than the job's longest pause. Without any of the three
                          limits, hangs are only reported. 1 to 86400 s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                      burnWhenAllWaitAfterSeconds:
                        description: The time after which the fuse may burn if every
                          rank waits, as with a stuck GPU kernel or link. Needs fusebox-run
                          --watch-ranks. Choose more than the job's longest pause.
                          1 to 86400 s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                      burnWhenLifelessAfterSeconds:
                        description: The time without a sign of life after which the
                          fuse may burn, if some rank waits. It does not limit a pause
                          that visibly works. Needs fusebox-run --watch-ranks in all
                          pods. The limit grows with the job's own silent pauses,
                          and with a raised collective timeout. 1 to 86400 s, or 0
                          for never.
                        maximum: 86400
                        minimum: 0
                        type: integer
                      reportAfterSeconds:
                        default: 2
                        description: Shortest pause that is reported. A member that
                          has paused for longer before gets more time. 1 to 86400
                          s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                    type: object
                  heartbeatIntervalMilliseconds:
                    default: 200
                    description: Time between a member's heartbeats. 50 to 10000 ms.
                    maximum: 10000
                    minimum: 50
                    type: integer
                  indirectProbes:
                    default: 3
                    description: The most helpers that probe a suspected member for
                      an observer. 0 to 10.
                    maximum: 10
                    minimum: 0
                    type: integer
                  observersPerMember:
                    default: 5
                    description: Target number of observers per member, on other nodes
                      if possible. 1 to 16.
                    maximum: 16
                    minimum: 1
                    type: integer
                  onLinkFailure:
                    default: Tolerate
                    description: Whether the fuse burns if only some observers cannot
                      reach a member. Under Tolerate, it can still burn if several
                      keep missing it through their helpers too.
                    enum:
                    - Burn
                    - Tolerate
                    type: string
                  phiThresholdMilli:
                    default: 8000
                    description: Suspicion level, in thousandths, at which an observer
                      probes under PhiAccrual. In its model, a healthy member reaches
                      8000 once in 10^8 intervals. 1000 to 300000.
                    maximum: 300000
                    minimum: 1000
                    type: integer
                  refusedTimeoutMilliseconds:
                    description: Takes the place of suspicionTimeoutMilliseconds if
                      a member's host refuses connections, as after a kill. Without
                      it, the wait is 0, or suspicionTimeoutMilliseconds if you set
                      that above 250. 0 to 60000 ms.
                    maximum: 60000
                    minimum: 0
                    type: integer
                  startupGraceSeconds:
                    default: 30
                    description: Time for a new member's first answer, before it is
                      reported missing. 1 to 3600 s.
                    maximum: 3600
                    minimum: 1
                    type: integer
                  suspicionTimeoutMilliseconds:
                    description: How long observers must miss a member before it is
                      declared failed; at least 1500 ms on a bad link. It grows, up
                      to 16 s, for a member that answered right after such a verdict.
                      With fusebox-run, 250 counts as unset, and becomes unresponsiveTimeoutMilliseconds,
                      kept within 250 to 10000. 50 to 60000 ms.
                    maximum: 60000
                    minimum: 50
                    type: integer
                  timeoutMilliseconds:
                    default: 1000
                    description: How long the detectors Ping and HeartbeatDeadline
                      wait for a reply or heartbeat. 10 to 60000 ms.
                    maximum: 60000
                    minimum: 10
                    type: integer
                  unresponsiveTimeoutMilliseconds:
                    description: How long a process may be silent while its host still
                      accepts connections; it may be short of CPU. Recent stalls or
                      a late join raise it, up to 10 s. It counts towards the part
                      of suspicionTimeoutMilliseconds above 250. With fusebox-run,
                      2000 counts as unset, and becomes 60000, or 20000 in a group
                      with readiness. 0 to 60000 ms.
                    maximum: 60000
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'timeoutMilliseconds must be at least heartbeatIntervalMilliseconds
                    under HeartbeatDeadline, because between two heartbeats every
                    member is silent: raise it, or shorten the interval'
                  rule: self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds
                    >= self.heartbeatIntervalMilliseconds
              extends:
                description: The built-in profile that gives each field which this
                  one leaves out.
                enum:
                - training
                - serving
                - unattended
                type: string
              fate:
                default: Notify
                description: What happens to the other members when one fails. None
                  only reports, and the fuse burns only if an epoch fails to form.
                  Notify notifies the applications. RestartContainers also restarts
                  each survivor's containers in place. RestartPods also evicts the
                  survivors one by one before the next epoch, respecting PodDisruptionBudgets;
                  that costs one of maxActions, and is given up after 90 s without
                  progress. Both skip opted-out, JobSet and LeaderWorkerSet pods,
                  and act as Notify if blocked, as by a remediation.mode other than
                  Enforce, pauseRequests, a spent budget, or a missing restart rule
                  or right. A restart in place runs init containers again, and under
                  restartPolicy OnFailure counts against a Job's backoffLimit once
                  per container.
                enum:
                - None
                - Notify
                - RestartContainers
                - RestartPods
                type: string
              groupBy:
                description: Label keys. Pods that have all of them, with the same
                  values, form one group. Other pods are grouped by their controller.
                  1 to 8.
                items:
                  maxLength: 317
                  pattern: ^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$
                  type: string
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              keepAfterEndSeconds:
                description: How long a group that has incidents is kept after its
                  workload has gone. With 0, it goes with its workload. If absent,
                  it is 259200 (three days) under unattended, and otherwise 0. At
                  most 2592000.
                maximum: 2592000
                minimum: 0
                type: integer
              onLeave:
                default: Continue
                description: Whether a planned leave (drain, scale-down, deletion)
                  burns the fuse. Under Continue, it still burns if fusebox-run needs
                  that pod's unfinished rank. Under fate None, it never burns.
                enum:
                - Burn
                - Continue
                type: string
              readiness:
                description: Whether a pod is ready only while its group is intact
                  at full size, as under serving.
                type: boolean
              reform:
                default: Automatic
                description: Whether the next epoch begins by itself after a burn.
                  Under Manual, it waits for a new value of the annotation fusebox.dev/resume.
                enum:
                - Automatic
                - Manual
                type: string
              remediation:
                default:
                  actOnPeersOnly: false
                  healthyDelaySeconds: 30
                  maxUnhealthy: 25%
                  patienceSeconds: 30
                  restartDelayMilliseconds: 0
                  stormCooldownSeconds: 60
                  windowSeconds: 3600
                description: Which repairs the operator may make. By default, none.
                properties:
                  actOnPeersOnly:
                    default: false
                    description: Lets podAction, except Delete, rest on the peers'
                      evidence while Kubernetes sees a healthy pod. Three quarters
                      of the members asked, one each on two to five other nodes, must
                      confirm the failure for 30 s.
                    type: boolean
                  forceDelete:
                    description: 'If true, a pod that terminates on a dead node may
                      be deleted by force, so that its controller replaces it. A member
                      on another node must confirm the failure, and the fence time
                      must pass. For clusters without fencing: if the node is only
                      cut off, the program can then run twice, in some cases even
                      under fusebox-run. Has no effect with podAction None or MarkUnready.
                      Off if absent.'
                    type: boolean
                  healthyDelaySeconds:
                    default: 30
                    description: How long a node must be healthy before the operator
                      removes its own cordon or taint, unless the node is opted out
                      or under maintenance. The wait doubles with each relapse, at
                      most six times, and ends when a member's pod fits no node. The
                      taints of replace and of unattended.namespaces have their own
                      rules and time limits. 0 to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  maxActions:
                    description: Number of repairs that may begin in windowSeconds;
                      a pod's mark does not count. The next then waits for a new value
                      of the annotation fusebox.dev/resume, or with replace for the
                      window to pass. Under fate RestartContainers, each agent has
                      this budget for itself. 0 to 1000.
                    maximum: 1000
                    minimum: 0
                    type: integer
                  maxSecondsWithoutProgress:
                    description: How long a job with the label fusebox.dev/run may
                      keep failing without progress before Fusebox leaves it to its
                      controller. Other rules, such as a fatal exit code or --restarts,
                      can change that time. Applies in every mode. 60 to 604800 s;
                      3300 if absent.
                    maximum: 604800
                    minimum: 60
                    type: integer
                  maxUnhealthy:
                    anyOf:
                    - type: integer
                    - type: string
                    default: 25%
                    description: Most repairs wait while more members are unhealthy;
                      those of replace do not. Starting members do not count, and
                      those of one node can count as one. 1 to 1000, or 1% to 100%
                      of the members, rounded down and at least 1.
                    maxLength: 4
                    maximum: 1000
                    minimum: 1
                    pattern: ^(100|[1-9][0-9]?)%$
                    x-kubernetes-int-or-string: true
                  minIntervalSeconds:
                    description: Shortest time between the beginnings of two repairs.
                      It delays neither a pod's mark nor fate RestartContainers. 0
                      to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  mode:
                    description: Observe makes no repairs. DryRun reports the repairs
                      that it would make. Enforce makes them.
                    enum:
                    - DryRun
                    - Enforce
                    - Observe
                    type: string
                  nodeAction:
                    description: The repair of a failed node. RemediationTemplate
                      creates an object from remediationTemplate, for a fencing operator.
                      Needs the chart's nodeActions.enabled, except for Taint with
                      replace in unattended.namespaces.
                    enum:
                    - Cordon
                    - None
                    - RemediationTemplate
                    - Taint
                    type: string
                  nodeConditions:
                    description: Node conditions by which other tools report a fault,
                      such as GpuXidError or KernelDeadlock. They count as evidence
                      against the node for podAction, nodeAction and replace. nodeAction
                      on a live node needs a grant for this namespace, such as the
                      chart's nodeActions.namespaces. At most 16.
                    items:
                      properties:
                        status:
                          default: "True"
                          description: 'The status that means a fault: True or False.'
                          maxLength: 5
                          pattern: ^(True|False)$
                          type: string
                        type:
                          description: The condition's type.
                          maxLength: 316
                          minLength: 1
                          type: string
                      required:
                      - type
                      type: object
                    maxItems: 16
                    type: array
                  patienceSeconds:
                    default: 30
                    description: How long a failed pod gets to recover before podAction
                      restarts or removes it; nodeAction and replace do not wait for
                      it. Fusebox can wait longer, as for a startup probe or the kubelet's
                      back-off. 0 to 3600 s.
                    maximum: 3600
                    minimum: 0
                    type: integer
                  podAction:
                    description: The repair of a failed pod, unless replace takes
                      its place. A server's pod can first be taken out of its Services,
                      if it belongs to a StatefulSet, Deployment or DaemonSet. MarkUnready
                      does only that, for other servers too. Restart restarts its
                      containers in place (see fate for side effects), and falls back
                      to Evict where that cannot help. Evict and the Restart of a
                      ready pod respect PodDisruptionBudgets; Delete does not.
                    enum:
                    - Delete
                    - Evict
                    - MarkUnready
                    - None
                    - Restart
                    type: string
                  remediationTemplate:
                    description: The template for nodeAction RemediationTemplate.
                    properties:
                      apiVersion:
                        description: API group and version of the template, such as
                          self-node-remediation.medik8s.io/v1alpha1.
                        maxLength: 317
                        minLength: 1
                        pattern: ^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        type: string
                      kind:
                        description: Kind of the template, such as SelfNodeRemediationTemplate.
                        maxLength: 63
                        minLength: 1
                        pattern: ^[A-Z][A-Za-z0-9]*$
                        type: string
                      name:
                        description: Name of the template.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$
                        type: string
                    required:
                    - apiVersion
                    - kind
                    - name
                    type: object
                  replace:
                    description: If true, a DistributedJob under fusebox-run, or a
                      ModelReplica of a LeaderWorkerSet, may get a new pod for a lost
                      one, and podAction, forceDelete and actOnPeersOnly have no effect.
                      A job may also leave a node on which one pod keeps failing,
                      whatever nodeAction says, if the chart allows the taint. A ClusteredService
                      keeps its podAction. In mode Enforce, unless fate is None, a
                      command is killed 30 s after its pod's last contact; longer
                      detection timeouts raise that time. Off if absent.
                    type: boolean
                  restartDelayMilliseconds:
                    default: 0
                    description: 'Under fate RestartContainers: time for the application
                      to flush between notification and restart. At least 5 s apply
                      where members may finish, as in a Job. 0 to 600000 ms.'
                    maximum: 600000
                    minimum: 0
                    type: integer
                  stormCooldownSeconds:
                    default: 60
                    description: How long most repairs wait after a storm of failures.
                      0 to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  unsavedWorkSeconds:
                    description: The work that a restart of the job loses, such as
                      the time between its checkpoints. A job that has become slower
                      is interrupted to leave a node only once it has lost more than
                      this and a restart. With --save-within in all pods it counts
                      as 0; otherwise, if it is absent, the job is not interrupted
                      for that. 0 to 604800 s.
                    maximum: 604800
                    minimum: 0
                    type: integer
                  windowSeconds:
                    default: 3600
                    description: The time in which maxActions counts. 1 to 86400 s.
                    maximum: 86400
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'nodeAction RemediationTemplate needs remediationTemplate:
                    name the template''s apiVersion, kind and name, or set nodeAction
                    to None'
                  rule: '(has(self.nodeAction) ? self.nodeAction : ''None'') != ''RemediationTemplate''
                    || has(self.remediationTemplate)'
                - message: 'remediationTemplate is used by nodeAction RemediationTemplate
                    only: remove it, or set nodeAction to RemediationTemplate'
                  rule: '(has(self.nodeAction) ? self.nodeAction : ''None'') == ''RemediationTemplate''
                    || !has(self.remediationTemplate)'
              size:
                description: Number of pods in a group that groupBy forms, unless
                  they have the annotation fusebox.dev/size. 2 to 1000.
                maximum: 1000
                minimum: 2
                type: integer
            type: object
            x-kubernetes-validations:
            - message: 'size is used only with groupBy, because a known workload has
                its own: remove it, or add groupBy'
              rule: '!has(self.size) || has(self.groupBy)'
            - message: 'this profile was stored with all its defaults, which would
                override what it inherits: add extends with kubectl replace, or delete
                the profile and create it again'
              rule: '!has(self.extends) || has(oldSelf.extends) || !(has(self.readiness)
                && has(self.detection.suspicionTimeoutMilliseconds) && has(self.detection.unresponsiveTimeoutMilliseconds)
                && has(self.remediation.mode) && has(self.remediation.podAction) &&
                has(self.remediation.nodeAction) && has(self.remediation.maxActions)
                && has(self.remediation.minIntervalSeconds))'
            - message: 'fate RestartContainers or RestartPods needs remediation.maxActions
                of at least 1: raise it, or set fate to Notify'
              rule: '!(self.fate in [''RestartContainers'', ''RestartPods'']) || (has(self.remediation.maxActions)
                ? self.remediation.maxActions : 1) > 0'
            - message: 'remediation.nodeAction needs detection.observersPerMember
                of at least 2, because one observer cannot confirm that a node has
                failed: raise it, or set nodeAction to None'
              rule: '(has(self.remediation.nodeAction) ? self.remediation.nodeAction
                : has(self.extends) && self.extends == ''unattended'' ? ''Taint''
                : ''None'') == ''None'' || self.detection.observersPerMember >= 2'
            - fieldPath: .detection
              message: 'suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds,
                because a suspected member needs one interval to answer: raise it,
                or shorten the interval'
              rule: '(has(self.detection.suspicionTimeoutMilliseconds) ? self.detection.suspicionTimeoutMilliseconds
                : has(self.extends) && self.extends != ''serving'' ? 10000 : 250)
                >= self.detection.heartbeatIntervalMilliseconds'
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'the profiles training and serving are built in: choose another
            name'
          rule: '!(self.metadata.name in [''training'', ''serving''])'
        - message: 'the name must fit into the label fusebox.dev/group: use at most
            63 characters'
          rule: size(self.metadata.name) <= 63
    served: true
    storage: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: 0.7.0
  name: failuregroups.fusebox.dev
spec:
  group: fusebox.dev
  names:
    categories:
    - fusebox
    kind: FailureGroup
    plural: failuregroups
    shortNames:
    - fgrp
    singular: failuregroup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.fuse
      name: Fuse
      priority: 0
      type: string
    - jsonPath: .status.epoch
      name: Epoch
      priority: 0
      type: integer
    - jsonPath: .status.members.selected
      name: Members
      priority: 0
      type: integer
    - jsonPath: .status.members.healthy
      name: Healthy
      priority: 0
      type: integer
    - jsonPath: .spec.remediation.mode
      name: Mode
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 0
      type: string
    - jsonPath: .status.type
      name: Type
      priority: 0
      type: string
    - jsonPath: .status.step
      name: Step
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .status.members.suspected
      name: Suspected
      priority: 1
      type: integer
    - jsonPath: .status.conditions[?(@.type=="RemediationAllowed")].status
      name: Allowed
      priority: 1
      type: string
    - jsonPath: .status.lastAction.action
      name: Last-Action
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="ApplicationProgressing")].reason
      name: Progress
      priority: 1
      type: string
    - jsonPath: .status.problems[0].severity
      name: Severity
      priority: 0
      type: string
    - jsonPath: .status.problems[0].headline
      name: Problem
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: Which pods belong together, and what a failure of one means
              for the others.
            properties:
              detection:
                default:
                  detector: PhiAccrual
                  heartbeatIntervalMilliseconds: 200
                  indirectProbes: 3
                  observersPerMember: 5
                  onLinkFailure: Tolerate
                  phiThresholdMilli: 8000
                  startupGraceSeconds: 30
                  suspicionTimeoutMilliseconds: 250
                  timeoutMilliseconds: 1000
                  unresponsiveTimeoutMilliseconds: 2000
                description: How members are watched. The defaults detect a failure
                  within seconds, which suits a server. A group with fusebox-run gets
                  longer timeouts in their place.
                properties:
                  application:
                    description: How each agent checks its application. Without it,
                      the lifeline or a container's restart can still show a failure.
                    properties:
                      failureThreshold:
                        default: 3
                        description: Number of failed checks in a row after which
                          the application has failed. Counted after its first success.
                          1 to 100.
                        maximum: 100
                        minimum: 1
                        type: integer
                      grpc:
                        description: Calls grpc.health.v1.Health on 127.0.0.1, or
                          the pod's address if that refuses; SERVING passes.
                        properties:
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                        - port
                        type: object
                      httpGet:
                        description: Sends a GET to 127.0.0.1, or the pod's address
                          if that refuses; 200 to 399 passes.
                        properties:
                          path:
                            default: /
                            description: Path with query, printable ASCII without
                              spaces, such as /healthz.
                            maxLength: 1024
                            minLength: 1
                            pattern: ^/[!-~]*$
                            type: string
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                        - port
                        type: object
                      periodMilliseconds:
                        default: 1000
                        description: Time from the end of one check to the next, or
                          the period in which a progress call is due. 100 to 3600000
                          ms.
                        maximum: 3600000
                        minimum: 100
                        type: integer
                      progress:
                        description: 'After its first POST /v1/progress, a period
                          without one is a failed check. Write it as progress: {}.'
                        type: object
                      tcpSocket:
                        description: Connects to 127.0.0.1, or the pod's address if
                          that refuses. Without expect, an accepted connection passes,
                          even if the server hangs.
                        properties:
                          expect:
                            description: Text that the first 4096 bytes of the answer
                              must contain, written like send. A vertical bar separates
                              alternatives. It is no regular expression.
                            maxLength: 1024
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'expect takes ASCII text with the escapes \r,
                                \n, \0, \\ and \xFF: write other bytes so, in single
                                quotes'
                              rule: self.matches(r'^([\t\n\r -\[\]-~]|\\[0nr\\]|\\x[0-9a-fA-F]{2})*$')
                            - message: 'expect needs text on both sides of each bar:
                                remove the extra bar'
                              rule: '!self.startsWith(''|'') && !self.endsWith(''|'')
                                && !self.contains(''||'')'
                          port:
                            description: Port of the application. 1 to 65535.
                            maximum: 65535
                            minimum: 1
                            type: integer
                          send:
                            description: Text to send first, with escapes for other
                              bytes. At most 1024 characters.
                            maxLength: 1024
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'send takes ASCII text with the escapes \r,
                                \n, \0, \\ and \xFF: write other bytes so, in single
                                quotes'
                              rule: self.matches(r'^([\t\n\r -\[\]-~]|\\[0nr\\]|\\x[0-9a-fA-F]{2})*$')
                        required:
                        - port
                        type: object
                        x-kubernetes-validations:
                        - message: 'send needs expect, because a server that hangs
                            still accepts bytes: add a part of its answer'
                          rule: '!has(self.send) || has(self.expect)'
                      timeoutMilliseconds:
                        default: 500
                        description: A check that takes longer fails. Not used by
                          progress. 10 to 60000 ms.
                        maximum: 60000
                        minimum: 10
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - message: 'application needs exactly one of httpGet, tcpSocket,
                        grpc and progress: keep one, remove the others'
                      rule: '[has(self.httpGet), has(self.tcpSocket), has(self.grpc),
                        has(self.progress)].filter(given, given).size() == 1'
                    - message: 'timeoutMilliseconds must be at most periodMilliseconds,
                        or checks would overlap: lower it, or raise the period'
                      rule: has(self.progress) || self.timeoutMilliseconds <= self.periodMilliseconds
                  detector:
                    default: PhiAccrual
                    description: The failure detector that observers run.
                    enum:
                    - ChenEstimate
                    - GossipCounter
                    - HeartbeatDeadline
                    - HeartbeatPath
                    - PhiAccrual
                    - Ping
                    type: string
                  hang:
                    description: When a job that makes no progress is reported, and
                      when that burns the fuse. Changes apply at once.
                    properties:
                      burnAfterSeconds:
                        description: The pause after which the fuse may burn, if the
                          job waits for a named member and is past its start. Choose
                          more than the job's longest pause. Without any of the three
                          limits, hangs are only reported. 1 to 86400 s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                      burnWhenAllWaitAfterSeconds:
                        description: The time after which the fuse may burn if every
                          rank waits, as with a stuck GPU kernel or link. Needs fusebox-run
                          --watch-ranks. Choose more than the job's longest pause.
                          1 to 86400 s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                      burnWhenLifelessAfterSeconds:
                        description: The time without a sign of life after which the
                          fuse may burn, if some rank waits. It does not limit a pause
                          that visibly works. Needs fusebox-run --watch-ranks in all
                          pods. The limit grows with the job's own silent pauses,
                          and with a raised collective timeout. 1 to 86400 s, or 0
                          for never.
                        maximum: 86400
                        minimum: 0
                        type: integer
                      reportAfterSeconds:
                        default: 2
                        description: Shortest pause that is reported. A member that
                          has paused for longer before gets more time. 1 to 86400
                          s.
                        maximum: 86400
                        minimum: 1
                        type: integer
                    type: object
                  heartbeatIntervalMilliseconds:
                    default: 200
                    description: Time between a member's heartbeats. 50 to 10000 ms.
                    maximum: 10000
                    minimum: 50
                    type: integer
                  indirectProbes:
                    default: 3
                    description: The most helpers that probe a suspected member for
                      an observer. 0 to 10.
                    maximum: 10
                    minimum: 0
                    type: integer
                  observersPerMember:
                    default: 5
                    description: Target number of observers per member, on other nodes
                      if possible. 1 to 16.
                    maximum: 16
                    minimum: 1
                    type: integer
                  onLinkFailure:
                    default: Tolerate
                    description: Whether the fuse burns if only some observers cannot
                      reach a member. Under Tolerate, it can still burn if several
                      keep missing it through their helpers too.
                    enum:
                    - Burn
                    - Tolerate
                    type: string
                  phiThresholdMilli:
                    default: 8000
                    description: Suspicion level, in thousandths, at which an observer
                      probes under PhiAccrual. In its model, a healthy member reaches
                      8000 once in 10^8 intervals. 1000 to 300000.
                    maximum: 300000
                    minimum: 1000
                    type: integer
                  refusedTimeoutMilliseconds:
                    description: Takes the place of suspicionTimeoutMilliseconds if
                      a member's host refuses connections, as after a kill. Without
                      it, the wait is 0, or suspicionTimeoutMilliseconds if you set
                      that above 250. 0 to 60000 ms.
                    maximum: 60000
                    minimum: 0
                    type: integer
                  startupGraceSeconds:
                    default: 30
                    description: Time for a new member's first answer, before it is
                      reported missing. 1 to 3600 s.
                    maximum: 3600
                    minimum: 1
                    type: integer
                  suspicionTimeoutMilliseconds:
                    default: 250
                    description: How long observers must miss a member before it is
                      declared failed; at least 1500 ms on a bad link. It grows, up
                      to 16 s, for a member that answered right after such a verdict.
                      With fusebox-run, 250 counts as unset, and becomes unresponsiveTimeoutMilliseconds,
                      kept within 250 to 10000. 50 to 60000 ms.
                    maximum: 60000
                    minimum: 50
                    type: integer
                  timeoutMilliseconds:
                    default: 1000
                    description: How long the detectors Ping and HeartbeatDeadline
                      wait for a reply or heartbeat. 10 to 60000 ms.
                    maximum: 60000
                    minimum: 10
                    type: integer
                  unresponsiveTimeoutMilliseconds:
                    default: 2000
                    description: How long a process may be silent while its host still
                      accepts connections; it may be short of CPU. Recent stalls or
                      a late join raise it, up to 10 s. It counts towards the part
                      of suspicionTimeoutMilliseconds above 250. With fusebox-run,
                      2000 counts as unset, and becomes 60000, or 20000 in a group
                      with readiness. 0 to 60000 ms.
                    maximum: 60000
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds,
                    because a suspected member needs one interval to answer: raise
                    it, or shorten the interval'
                  rule: self.suspicionTimeoutMilliseconds >= self.heartbeatIntervalMilliseconds
                - message: 'timeoutMilliseconds must be at least heartbeatIntervalMilliseconds
                    under HeartbeatDeadline, because between two heartbeats every
                    member is silent: raise it, or shorten the interval'
                  rule: self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds
                    >= self.heartbeatIntervalMilliseconds
              elastic:
                description: Whether a group with fusebox-run may run with as few
                  as two pods when minMembers is 2. It has no effect with a larger
                  minMembers.
                type: boolean
              fate:
                default: Notify
                description: What happens to the other members when one fails. None
                  only reports, and the fuse burns only if an epoch fails to form.
                  Notify notifies the applications. RestartContainers also restarts
                  each survivor's containers in place. RestartPods also evicts the
                  survivors one by one before the next epoch, respecting PodDisruptionBudgets;
                  that costs one of maxActions, and is given up after 90 s without
                  progress. Both skip opted-out, JobSet and LeaderWorkerSet pods,
                  and act as Notify if blocked, as by a remediation.mode other than
                  Enforce, pauseRequests, a spent budget, or a missing restart rule
                  or right. A restart in place runs init containers again, and under
                  restartPolicy OnFailure counts against a Job's backoffLimit once
                  per container.
                enum:
                - None
                - Notify
                - RestartContainers
                - RestartPods
                type: string
              minMembers:
                default: 2
                description: Number of ready members that an epoch needs to begin.
                  At 2, a group with fusebox-run needs all pods of its workload, unless
                  it is elastic. Above 2, that many are also enough for the condition
                  Ready; at 2, Ready needs every selected pod, and a StatefulSet or
                  Deployment that wants one replica forms an epoch alone, unless it
                  uses fusebox-run. A created group without fusebox-run subtracts
                  its succeeded pods. 2 to 1000.
                maximum: 1000
                minimum: 2
                type: integer
              onLeave:
                default: Continue
                description: Whether a planned leave (drain, scale-down, deletion)
                  burns the fuse. Under Continue, it still burns if fusebox-run needs
                  that pod's unfinished rank. Under fate None, it never burns.
                enum:
                - Burn
                - Continue
                type: string
              reform:
                default: Automatic
                description: Whether the next epoch begins by itself after a burn.
                  Under Manual, it waits for a new value of the annotation fusebox.dev/resume.
                enum:
                - Automatic
                - Manual
                type: string
              remediation:
                default:
                  actOnPeersOnly: false
                  healthyDelaySeconds: 30
                  maxActions: 5
                  maxUnhealthy: 25%
                  minIntervalSeconds: 60
                  mode: Observe
                  nodeAction: None
                  patienceSeconds: 30
                  pauseRequests: []
                  podAction: Restart
                  restartDelayMilliseconds: 0
                  stormCooldownSeconds: 60
                  windowSeconds: 3600
                description: Which repairs the operator may make. By default, none.
                properties:
                  actOnPeersOnly:
                    default: false
                    description: Lets podAction, except Delete, rest on the peers'
                      evidence while Kubernetes sees a healthy pod. Three quarters
                      of the members asked, one each on two to five other nodes, must
                      confirm the failure for 30 s.
                    type: boolean
                  forceDelete:
                    description: 'If true, a pod that terminates on a dead node may
                      be deleted by force, so that its controller replaces it. A member
                      on another node must confirm the failure, and the fence time
                      must pass. For clusters without fencing: if the node is only
                      cut off, the program can then run twice, in some cases even
                      under fusebox-run. Has no effect with podAction None or MarkUnready.
                      Off if absent.'
                    type: boolean
                  healthyDelaySeconds:
                    default: 30
                    description: How long a node must be healthy before the operator
                      removes its own cordon or taint, unless the node is opted out
                      or under maintenance. The wait doubles with each relapse, at
                      most six times, and ends when a member's pod fits no node. The
                      taints of replace and of unattended.namespaces have their own
                      rules and time limits. 0 to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  maxActions:
                    default: 5
                    description: Number of repairs that may begin in windowSeconds;
                      a pod's mark does not count. The next then waits for a new value
                      of the annotation fusebox.dev/resume, or with replace for the
                      window to pass. Under fate RestartContainers, each agent has
                      this budget for itself. 0 to 1000.
                    maximum: 1000
                    minimum: 0
                    type: integer
                  maxSecondsWithoutProgress:
                    description: How long a job with the label fusebox.dev/run may
                      keep failing without progress before Fusebox leaves it to its
                      controller. Other rules, such as a fatal exit code or --restarts,
                      can change that time. Applies in every mode. 60 to 604800 s;
                      3300 if absent.
                    maximum: 604800
                    minimum: 60
                    type: integer
                  maxUnhealthy:
                    anyOf:
                    - type: integer
                    - type: string
                    default: 25%
                    description: Most repairs wait while more members are unhealthy;
                      those of replace do not. Starting members do not count, and
                      those of one node can count as one. 1 to 1000, or 1% to 100%
                      of the members, rounded down and at least 1.
                    maxLength: 4
                    maximum: 1000
                    minimum: 1
                    pattern: ^(100|[1-9][0-9]?)%$
                    x-kubernetes-int-or-string: true
                  minIntervalSeconds:
                    default: 60
                    description: Shortest time between the beginnings of two repairs.
                      It delays neither a pod's mark nor fate RestartContainers. 0
                      to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  mode:
                    default: Observe
                    description: Observe makes no repairs. DryRun reports the repairs
                      that it would make. Enforce makes them.
                    enum:
                    - DryRun
                    - Enforce
                    - Observe
                    type: string
                  nodeAction:
                    default: None
                    description: The repair of a failed node. RemediationTemplate
                      creates an object from remediationTemplate, for a fencing operator.
                      Needs the chart's nodeActions.enabled, except for Taint with
                      replace in unattended.namespaces.
                    enum:
                    - Cordon
                    - None
                    - RemediationTemplate
                    - Taint
                    type: string
                  nodeConditions:
                    description: Node conditions by which other tools report a fault,
                      such as GpuXidError or KernelDeadlock. They count as evidence
                      against the node for podAction, nodeAction and replace. nodeAction
                      on a live node needs a grant for this namespace, such as the
                      chart's nodeActions.namespaces. At most 16.
                    items:
                      properties:
                        status:
                          default: "True"
                          description: 'The status that means a fault: True or False.'
                          maxLength: 5
                          pattern: ^(True|False)$
                          type: string
                        type:
                          description: The condition's type.
                          maxLength: 316
                          minLength: 1
                          type: string
                      required:
                      - type
                      type: object
                    maxItems: 16
                    type: array
                  patienceSeconds:
                    default: 30
                    description: How long a failed pod gets to recover before podAction
                      restarts or removes it; nodeAction and replace do not wait for
                      it. Fusebox can wait longer, as for a startup probe or the kubelet's
                      back-off. 0 to 3600 s.
                    maximum: 3600
                    minimum: 0
                    type: integer
                  pauseRequests:
                    default: []
                    description: Reasons to pause, such as an upgrade. While there
                      is one, no repair begins and detection.hang burns no fuse. At
                      most 16, all different.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  podAction:
                    default: Restart
                    description: The repair of a failed pod, unless replace takes
                      its place. A server's pod can first be taken out of its Services,
                      if it belongs to a StatefulSet, Deployment or DaemonSet. MarkUnready
                      does only that, for other servers too. Restart restarts its
                      containers in place (see fate for side effects), and falls back
                      to Evict where that cannot help. Evict and the Restart of a
                      ready pod respect PodDisruptionBudgets; Delete does not.
                    enum:
                    - Delete
                    - Evict
                    - MarkUnready
                    - None
                    - Restart
                    type: string
                  remediationTemplate:
                    description: The template for nodeAction RemediationTemplate.
                    properties:
                      apiVersion:
                        description: API group and version of the template, such as
                          self-node-remediation.medik8s.io/v1alpha1.
                        maxLength: 317
                        minLength: 1
                        pattern: ^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        type: string
                      kind:
                        description: Kind of the template, such as SelfNodeRemediationTemplate.
                        maxLength: 63
                        minLength: 1
                        pattern: ^[A-Z][A-Za-z0-9]*$
                        type: string
                      name:
                        description: Name of the template.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$
                        type: string
                    required:
                    - apiVersion
                    - kind
                    - name
                    type: object
                  replace:
                    description: If true, a DistributedJob under fusebox-run, or a
                      ModelReplica of a LeaderWorkerSet, may get a new pod for a lost
                      one, and podAction, forceDelete and actOnPeersOnly have no effect.
                      A job may also leave a node on which one pod keeps failing,
                      whatever nodeAction says, if the chart allows the taint. A ClusteredService
                      keeps its podAction. In mode Enforce, unless fate is None, a
                      command is killed 30 s after its pod's last contact; longer
                      detection timeouts raise that time. Off if absent.
                    type: boolean
                  restartDelayMilliseconds:
                    default: 0
                    description: 'Under fate RestartContainers: time for the application
                      to flush between notification and restart. At least 5 s apply
                      where members may finish, as in a Job. 0 to 600000 ms.'
                    maximum: 600000
                    minimum: 0
                    type: integer
                  stormCooldownSeconds:
                    default: 60
                    description: How long most repairs wait after a storm of failures.
                      0 to 86400 s.
                    maximum: 86400
                    minimum: 0
                    type: integer
                  unsavedWorkSeconds:
                    description: The work that a restart of the job loses, such as
                      the time between its checkpoints. A job that has become slower
                      is interrupted to leave a node only once it has lost more than
                      this and a restart. With --save-within in all pods it counts
                      as 0; otherwise, if it is absent, the job is not interrupted
                      for that. 0 to 604800 s.
                    maximum: 604800
                    minimum: 0
                    type: integer
                  windowSeconds:
                    default: 3600
                    description: The time in which maxActions counts. 1 to 86400 s.
                    maximum: 86400
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'nodeAction RemediationTemplate needs remediationTemplate:
                    name the template''s apiVersion, kind and name, or set nodeAction
                    to None'
                  rule: self.nodeAction != 'RemediationTemplate' || has(self.remediationTemplate)
                - message: 'remediationTemplate is used by nodeAction RemediationTemplate
                    only: remove it, or set nodeAction to RemediationTemplate'
                  rule: self.nodeAction == 'RemediationTemplate' || !has(self.remediationTemplate)
              selector:
                description: Pods of this namespace that belong to the group. A pod
                  may be in several groups. The selector can change only to get fusebox.dev/ended
                  in matchLabels, which ends the group for good.
                properties:
                  matchExpressions:
                    description: Further requirements on labels; all must hold. At
                      most 16.
                    items:
                      properties:
                        key:
                          description: Key of the label.
                          maxLength: 317
                          minLength: 1
                          type: string
                        operator:
                          description: How the label's value relates to the given
                            values.
                          enum:
                          - DoesNotExist
                          - Exists
                          - In
                          - NotIn
                          type: string
                        values:
                          description: Values for In and NotIn; empty for Exists and
                            DoesNotExist. At most 32.
                          items:
                            maxLength: 63
                            type: string
                          maxItems: 32
                          type: array
                      required:
                      - key
                      - operator
                      type: object
                      x-kubernetes-validations:
                      - message: 'In and NotIn need values, Exists and DoesNotExist
                          must have none: add values, remove them, or choose another
                          operator'
                        rule: 'self.operator in [''In'', ''NotIn''] ? has(self.values)
                          && size(self.values) > 0 : !has(self.values) || size(self.values)
                          == 0'
                    maxItems: 16
                    type: array
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: Labels that a pod must have, with these values. At
                      most 16.
                    maxProperties: 16
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'selector cannot be changed: create another FailureGroup
                    instead'
                  rule: self == oldSelf || (has(self.matchLabels) && 'fusebox.dev/ended'
                    in self.matchLabels)
                - message: 'selector must name at least one label: an empty one would
                    select every pod of the namespace'
                  rule: (has(self.matchLabels) && size(self.matchLabels) > 0) || (has(self.matchExpressions)
                    && size(self.matchExpressions) > 0)
            required:
            - selector
            type: object
            x-kubernetes-validations:
            - message: 'fate RestartContainers or RestartPods needs remediation.maxActions
                of at least 1: raise it, or set fate to Notify'
              rule: '!(self.fate in [''RestartContainers'', ''RestartPods'']) || self.remediation.maxActions
                > 0'
            - message: 'remediation.nodeAction needs detection.observersPerMember
                of at least 2, because one observer cannot confirm that a node has
                failed: raise it, or set nodeAction to None'
              rule: self.remediation.nodeAction == 'None' || self.detection.observersPerMember
                >= 2
          status:
            description: The group's state, written by the operator.
            properties:
              conditions:
                description: The group's conditions. Their reasons are listed in docs/reference/status.md
                  of Fusebox's repository.
                items:
                  properties:
                    lastTransitionTime:
                      description: When the status last changed, RFC 3339.
                      maxLength: 40
                      type: string
                    message:
                      description: What happened, and what you can do.
                      maxLength: 1024
                      type: string
                    observedGeneration:
                      description: The generation of the spec that it describes.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    reason:
                      description: Why, as one CamelCase word.
                      maxLength: 64
                      type: string
                    status:
                      description: True, False or Unknown.
                      maxLength: 7
                      type: string
                    type:
                      description: Name of the condition.
                      maxLength: 64
                      type: string
                  required:
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              epoch:
                description: The group's current attempt to run, from 1.
                maximum: 9007199254740991
                minimum: 0
                type: integer
              fence:
                description: 'For the operator''s next leader: which commands may
                  run, and for how long without contact.'
                properties:
                  epoch:
                    description: The epoch for which the other fields hold.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  gracePeriodSeconds:
                    description: The longest grace period of these pods.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  hardLeaseMilliseconds:
                    description: The hard lease that all these commands hold; 0 if
                      one may hold none.
                    maximum: 3600000
                    minimum: 0
                    type: integer
                  milliseconds:
                    description: The fence time of these commands.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  pods:
                    description: The pods whose commands may run, as eight characters
                      of a hash for each.
                    maxLength: 16000
                    type: string
                  witnessNodes:
                    description: The nodes of some pods whose end would end every
                      other command.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 4
                    type: array
                type: object
              fuse:
                description: 'The epoch''s state: Forming, Intact or Burnt.'
                enum:
                - Burnt
                - Forming
                - Intact
                type: string
              hang:
                description: Present while a hang is reported, with or without a named
                  pod.
                properties:
                  errorLines:
                    description: Where the first pod's log has its standard error,
                      or what --error-lines copies.
                    maxLength: 1024
                    type: string
                  output:
                    description: The beginning of the output of fusebox-run's --on-hang
                      command, or where that pod's log has it.
                    maxLength: 2048
                    type: string
                  pods:
                    description: Pods that the others seem to wait for. At most 8;
                      none if no pod stands out.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 8
                    type: array
                  processes:
                    description: The ranks that the others wait for, from fusebox-run
                      --watch-ranks. At most 16. They may be left out during an upgrade
                      of the operator.
                    items:
                      properties:
                        location:
                          description: File and line of the main thread, if known.
                          maxLength: 96
                          type: string
                        member:
                          description: Name of the pod.
                          maxLength: 253
                          type: string
                        pid:
                          description: The process id within its container.
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        rank:
                          description: The rank in PyTorch's default process group.
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      type: object
                    maxItems: 16
                    type: array
                  seconds:
                    description: The time from hang.since to the agents' latest report.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  since:
                    description: The job's last progress. Absent while the time counts
                      as an interruption.
                    maxLength: 40
                    type: string
                type: object
              incidents:
                description: The five newest burns, newest first. Under reform Automatic,
                  those that Fusebox traces to a stop of the whole job are left out.
                items:
                  properties:
                    action:
                      description: A repair that it got, or None.
                      maxLength: 63
                      type: string
                    at:
                      description: When the operator learnt of the burn.
                      maxLength: 40
                      type: string
                    cause:
                      description: Why the fuse burnt.
                      maxLength: 320
                      type: string
                    detectionMilliseconds:
                      description: Median time from a member's first suspicion, not
                        from the failure, to its notification. Newest incident only.
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    epoch:
                      description: The epoch that burnt.
                      maximum: 9007199254740991
                      minimum: 1
                      type: integer
                    firstError:
                      description: 'Under fusebox-run: the error that Fusebox takes
                        for the cause, or for which it gives up.'
                      properties:
                        errorLines:
                          description: The error's lines, or any summary and where
                            they are logged.
                          maxLength: 1024
                          type: string
                        exitCode:
                          description: The command's exit code, or the one that counts
                            for its failed rank. It is absent if it is 0, or if a
                            burn for another reason stopped the command.
                          maximum: 255
                          minimum: 1
                          type: integer
                        givenUp:
                          description: True if the error has a step, and repeats has
                            reached fusebox-run's --give-up-after.
                          type: boolean
                        pod:
                          description: Name of the pod.
                          maxLength: 253
                          type: string
                        repeats:
                          description: How many errors in a row had this exit code
                            and step; 1 without a step.
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        step:
                          description: The last step that the application reported,
                            if any.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                      type: object
                    how:
                      description: How the epoch ended, as one word, such as Killed,
                        Frozen, Silent or Hung.
                      maxLength: 63
                      type: string
                    id:
                      description: Epoch and number of the incident.
                      maxLength: 63
                      type: string
                    lastStep:
                      description: The highest last step of the survivors at the burn,
                        or of any member if they have none.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    members:
                      description: The pods that the cause is about. At most 8.
                      items:
                        properties:
                          name:
                            description: Name of the pod.
                            maxLength: 253
                            type: string
                          node:
                            description: Node of the pod.
                            maxLength: 253
                            type: string
                        type: object
                      maxItems: 8
                      type: array
                    message:
                      description: 'In sentences: what failed, the notifications,
                        what Fusebox did, and the recovery.'
                      maxLength: 640
                      type: string
                    notifiedMembers:
                      description: Members that reported the burn to the operator,
                        without the failed ones.
                      maximum: 1000
                      minimum: 0
                      type: integer
                    origin:
                      description: 'Only written by version 0.1.0: the member that
                        burnt the fuse first.'
                      maxLength: 253
                      type: string
                    podUIDs:
                      description: UIDs of the pods that the cause is about. At most
                        32.
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 32
                      type: array
                    replacingPods:
                      description: True while fate RestartPods replaces the survivors.
                      type: boolean
                    result:
                      description: How the repair ended, or the first rule that blocked
                        it. Newest incident only.
                      maxLength: 63
                      type: string
                    resumedStep:
                      description: An application's first step in a later epoch, before
                        the next burn.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    rules:
                      description: 'Only written by version 0.1.0: the result of each
                        repair rule.'
                      items:
                        properties:
                          holds:
                            description: Whether it allowed an action.
                            type: boolean
                          reason:
                            description: Why, as one CamelCase word.
                            maxLength: 64
                            type: string
                          rule:
                            description: Name of the rule.
                            maxLength: 63
                            type: string
                        type: object
                      maxItems: 32
                      type: array
                    timeline:
                      description: What was observed of the failure and the recovery,
                        in the order of time.
                      items:
                        properties:
                          event:
                            description: What happened, as one word. Recorded is the
                              time in at.
                            maxLength: 63
                            type: string
                          milliseconds:
                            description: Time since the first point.
                            maximum: 9007199254740991
                            minimum: 0
                            type: integer
                        type: object
                      maxItems: 24
                      type: array
                    votes:
                      description: The observers' votes against the failed pods. At
                        most 16. Absent unless the verdict is Unreachable, LinkDegraded
                        or Isolated.
                      items:
                        properties:
                          member:
                            description: Name of the pod that the vote is against.
                            maxLength: 253
                            type: string
                          node:
                            description: Node of the observer.
                            maxLength: 253
                            type: string
                          observer:
                            description: Name of the pod that voted.
                            maxLength: 253
                            type: string
                          phiMilli:
                            description: The observer's suspicion level when it voted,
                              in thousandths. At most 300000.
                            maximum: 300000
                            minimum: 0
                            type: integer
                        type: object
                      maxItems: 16
                      type: array
                  required:
                  - id
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              intent:
                description: 'Only written by version 0.1.0: the repair that was about
                  to begin.'
                properties:
                  action:
                    description: Name of the action.
                    maxLength: 63
                    type: string
                  deadline:
                    description: Not to be begun after this, RFC 3339.
                    maxLength: 40
                    type: string
                  id:
                    description: Identifies the action; an order with this id is obeyed
                      once.
                    maxLength: 63
                    type: string
                  leaderEpoch:
                    description: The leader that wrote it; a later one decides anew.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  nodeName:
                    description: Node of that pod.
                    maxLength: 253
                    type: string
                  podName:
                    description: Name of that pod.
                    maxLength: 253
                    type: string
                  podUID:
                    description: UID of the pod whose case it is about.
                    maxLength: 63
                    type: string
                  recordHash:
                    description: Hash of the record of all rules that allowed it.
                    maxLength: 128
                    type: string
                  resourceVersion:
                    description: Resource version of the target when the rules were
                      checked.
                    maxLength: 64
                    type: string
                  targetUID:
                    description: 'UID of the one object that may be touched: that
                      pod, or its node.'
                    maxLength: 63
                    type: string
                type: object
                x-kubernetes-map-type: atomic
              lastAction:
                description: The operator's newest repair that has a result. A pod's
                  mark does not count.
                properties:
                  action:
                    description: Restart, Evict, Delete, ForceDelete, Cordon, Taint
                      or RemediationTemplate.
                    maxLength: 63
                    type: string
                  at:
                    description: When it ended.
                    maxLength: 40
                    type: string
                  podUID:
                    description: UID of the pod that the repair was for.
                    maxLength: 63
                    type: string
                  result:
                    description: Done, TargetGone or Disobeyed.
                    maxLength: 63
                    type: string
                type: object
              leaderEpoch:
                description: 'Only written by version 0.1.0: the term of the operator''s
                  leader.'
                maximum: 9007199254740991
                minimum: 0
                type: integer
              members:
                description: Numbers of members by state.
                properties:
                  healthy:
                    description: Members of this epoch that are connected to the operator,
                      and show no problem, such as a failure or an unfinished start.
                    maximum: 100000
                    minimum: 0
                    type: integer
                  reporting:
                    description: Selected pods whose agents are connected to the operator.
                    maximum: 100000
                    minimum: 0
                    type: integer
                  selected:
                    description: Pods that the selector matches and that are neither
                      terminating nor finished.
                    maximum: 100000
                    minimum: 0
                    type: integer
                  suspected:
                    description: Members that were declared failed, and are not yet
                      back, ending or gone. Counted up to 32.
                    maximum: 100000
                    minimum: 0
                    type: integer
                type: object
              observedGeneration:
                description: The generation of the spec that this status describes.
                maximum: 9007199254740991
                minimum: 0
                type: integer
              pace:
                description: How fast a job without readiness works, beside its past.
                  Absent until its steps or collectives were counted for a while.
                properties:
                  leftNodes:
                    description: 'For the operator''s next leader: the suspected nodes
                      that a pod has left.'
                    items:
                      properties:
                        at:
                          description: When the pod left it.
                          maxLength: 40
                          type: string
                        node:
                          description: Its name.
                          maxLength: 253
                          type: string
                      type: object
                    maxItems: 16
                    type: array
                  lostSeconds:
                    description: The time that all slowdowns have cost, the present
                      one included. It is no part of timeLost.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  members:
                    description: Number of members. A job of another size begins with
                      a new usual pace.
                    maximum: 100000
                    minimum: 0
                    type: integer
                  slowdown:
                    description: The present slowdown, of at least 5 %. It takes about
                      half an hour or more to show.
                    properties:
                      lostSeconds:
                        description: The time that it has cost so far.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                      microseconds:
                        description: How long one unit takes now.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                      resumeHash:
                        description: Hash of the annotation fusebox.dev/resume. A
                          new value accepts the present pace.
                        maxLength: 64
                        type: string
                      since:
                        description: About when it began.
                        maxLength: 40
                        type: string
                    type: object
                  suspects:
                    description: The pods that may slow the job down, the likeliest
                      first. A degraded link is listed even while the job is not slower.
                    items:
                      properties:
                        message:
                          description: The evidence, as a sentence.
                          maxLength: 400
                          type: string
                        node:
                          description: Its node.
                          maxLength: 253
                          type: string
                        pod:
                          description: The pod's name.
                          maxLength: 253
                          type: string
                        reason:
                          description: DegradedLink, NodeCondition, MoreWork or NewNode.
                            Only the first two can move the pod.
                          maxLength: 32
                          type: string
                        slowsJob:
                          description: Whether Fusebox takes this for the cause of
                            a slowdown; absent while that is not known.
                          type: boolean
                      type: object
                    maxItems: 8
                    type: array
                  trains:
                    description: True once watched ranks often show backward passes.
                      A time without any is then an evaluation.
                    type: boolean
                  unit:
                    description: 'What is counted: Step, or Collective if the job
                      reports no steps.'
                    maxLength: 32
                    type: string
                  usualMicroseconds:
                    description: How long one unit usually takes; absent while that
                      is not known.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                type: object
              problems:
                description: 'What is wrong, most urgent first: present trouble, then
                  gaps in the set-up. At most 16; absent if nothing is.'
                items:
                  properties:
                    condition:
                      description: The type of the condition that it repeats, if any.
                      maxLength: 63
                      type: string
                    headline:
                      description: What is wrong, in one sentence. That of the first
                        problem is the group's headline.
                      maxLength: 256
                      type: string
                    message:
                      description: What is wrong.
                      maxLength: 1024
                      type: string
                    reason:
                      description: One word in CamelCase. docs/reference/status.md
                        of Fusebox's repository lists them.
                      maxLength: 63
                      type: string
                    remedy:
                      description: A change that helps. Absent if none is known, or
                        if the message names it.
                      maxLength: 512
                      type: string
                    severity:
                      description: 'Error: the job is in trouble now, or its labels,
                        profile or spec ask for something that cannot work as set
                        up. Warning: anything else, such as a start, a guess or a
                        weakness, which can still block a repair.'
                      maxLength: 16
                      type: string
                  type: object
                maxItems: 16
                type: array
              protection:
                description: What each kind of fault would do. It can lag behind the
                  pods until the group is healthy.
                properties:
                  agentVersions:
                    description: The agents' versions, distinct and sorted. At most
                      8.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 8
                    type: array
                  faults:
                    description: One entry each for Crash, Hang, FrozenPod, LostNode,
                      BadNode and Drain, in this order.
                    items:
                      properties:
                        fault:
                          description: Crash, Hang, FrozenPod, LostNode, BadNode or
                            Drain.
                          maxLength: 32
                          type: string
                        follows:
                          description: What follows, in sentences.
                          maxLength: 256
                          type: string
                        improve:
                          description: A change that would improve the outcome. Absent
                            if none is known.
                          maxLength: 256
                          type: string
                        noticed:
                          description: 'When the fault is noticed, such as: at once,
                            after 10 s, never.'
                          maxLength: 63
                          type: string
                        outcome:
                          description: 'Restart: programs start again in the same
                            pods. Replace: pods are replaced without a person. Move:
                            the node is closed, and the pod moves. Wait: recovery
                            is left to a person, a controller or Kubernetes'' own
                            slow eviction. Notify: the members are notified, and no
                            recovery is promised. Report: it is reported, and none
                            is promised. Unnoticed: Fusebox does not diagnose it.
                            Unknown: the operator cannot tell, as before the group''s
                            first pod.'
                          maxLength: 32
                          type: string
                      type: object
                    maxItems: 16
                    type: array
                  profile:
                    description: The profile in force. Absent for a hand-written group.
                    maxLength: 253
                    type: string
                  wrappedContainers:
                    description: Names of the containers whose command runs under
                      fusebox-run. At most 8.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 8
                    type: array
                type: object
              recovery:
                description: The job's latest attempts, from which the operator chooses
                  the next rung of its recovery.
                properties:
                  attempts:
                    description: 'Up to 16 attempts, oldest first: the latest, and
                      older ones that still matter.'
                    items:
                      properties:
                        at:
                          description: When it ended.
                          maxLength: 40
                          type: string
                        end:
                          description: Failed, Interrupted or Unanswered.
                          maxLength: 63
                          type: string
                        epoch:
                          description: The epoch of the attempt.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        error:
                          description: A hash that is equal for two occurrences of
                            one error.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        exitCode:
                          description: The exit code of the error; 0 if none is known.
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        highestStep:
                          description: The step that a later attempt has to pass.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        newStage:
                          description: Whether the step fell by over half during the
                            run.
                          type: boolean
                        next:
                          description: 'The rung that followed: Restart, NewPod, AnotherNode
                            or HandOver.'
                          maxLength: 63
                          type: string
                        node:
                          description: The node that alone is suspected of having
                            caused the end.
                          maxLength: 253
                          type: string
                        pod:
                          description: A hash of the suspected pod on that node.
                          maxLength: 16
                          type: string
                        rank:
                          description: A hash of that pod's place in its workload.
                          maxLength: 16
                          type: string
                        repeats:
                          description: The count of --give-up-after.
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        seconds:
                          description: How long the commands ran; an estimate if the
                            operator's leader changed.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        step:
                          description: The last step that the program reported.
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        streak:
                          description: The failures in a row that got no further,
                            with the first of them.
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      type: object
                    maxItems: 16
                    type: array
                  handOvers:
                    description: The hand-overs to the controller since the commands
                      last ran.
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  owners:
                    description: The UIDs by which this run of the workload is known,
                      with spaces between them.
                    maxLength: 600
                    type: string
                  renewed:
                    description: Whether a lifeless job has used its one try with
                      new pods since its last progress.
                    type: boolean
                  waitedMinutes:
                    description: The minutes of waiting for an epoch that count towards
                      a hand-over. A run, a hand-over or new pods for all reset it.
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              repairs:
                description: The recent repairs, by which maxActions and minIntervalSeconds
                  are checked.
                properties:
                  actions:
                    description: The recorded actions, newest first. One repair can
                      have several, or cover several pods, as under fate RestartPods.
                    items:
                      properties:
                        action:
                          description: A value of podAction or nodeAction, or ForceDelete;
                            empty for a repair by version 0.1.0.
                          maxLength: 63
                          type: string
                        at:
                          description: When the action began.
                          maxLength: 40
                          type: string
                        id:
                          description: The same for every attempt at this action.
                          maxLength: 63
                          type: string
                        uid:
                          description: UID of the pod or node; empty for a repair
                            by version 0.1.0.
                          maxLength: 63
                          type: string
                      type: object
                    maxItems: 1000
                    type: array
                  exhausted:
                    description: Whether maxActions was reached without remediation.replace;
                      it lasts until the annotation fusebox.dev/resume has a new value.
                    type: boolean
                  resumeHash:
                    description: Hash of the annotation fusebox.dev/resume under which
                      these repairs count.
                    maxLength: 16
                    type: string
                type: object
              runTime:
                description: How long the job has run, interruptions included. With
                  timeLost, it gives the goodput.
                properties:
                  earlierLostSeconds:
                    description: The part of timeLost.seconds from before the run
                      time was counted, if any.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  seconds:
                    description: The total duration of earlier runs.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  since:
                    description: When the present run had its first intact epoch,
                      or went on after the loss of all pods; absent between runs.
                    maxLength: 40
                    type: string
                type: object
              step:
                description: The lowest step that the members' applications report.
                  Updated about every 30 s; absent unless the fuse is intact, or was
                  when the group ended.
                maximum: 9007199254740991
                minimum: 0
                type: integer
              suspects:
                description: Members that were declared failed, and are not yet back,
                  ending or gone. At most 32; none in a pair with a broken link.
                items:
                  properties:
                    action:
                      description: The repair that settings and evidence call for,
                        or None. Absent without a decision.
                      maxLength: 63
                      type: string
                    blockedBy:
                      description: The first rule that blocks that repair, if any.
                      maxLength: 64
                      type: string
                    channels:
                      description: 'Only written by version 0.1.0: evidence from sources
                        other than the observers.'
                      properties:
                        agentStream:
                          description: The stream of the pod's agent to the operator.
                          enum:
                          - Connected
                          - Lost
                          type: string
                        nodeLease:
                          description: 'The node''s Lease, by when the operator saw
                            it change: Fresh; Stale from half of its duration without
                            a change; Expired from the whole; Unknown if the operator
                            has not looked for so long itself.'
                          enum:
                          - Expired
                          - Fresh
                          - Stale
                          - Unknown
                          type: string
                        nodeReady:
                          description: Condition Ready of the node.
                          enum:
                          - "False"
                          - "True"
                          - Unknown
                          type: string
                        podReady:
                          description: Condition Ready of the pod.
                          enum:
                          - "False"
                          - "True"
                          - Unknown
                          type: string
                      type: object
                    epoch:
                      description: The epoch of the verdict.
                      maximum: 9007199254740991
                      minimum: 0
                      type: integer
                    nodeName:
                      description: Node of the pod.
                      maxLength: 253
                      type: string
                    observers:
                      description: Number of its observers at the verdict.
                      maximum: 1000
                      minimum: 0
                      type: integer
                    phiMilliAtVerdict:
                      description: Highest suspicion level at the verdict, in thousandths.
                      maximum: 300000
                      minimum: 0
                      type: integer
                    podName:
                      description: Name of the pod.
                      maxLength: 253
                      type: string
                    podUID:
                      description: UID of the pod.
                      maxLength: 63
                      type: string
                    since:
                      description: When the operator learnt of the verdict.
                      maxLength: 40
                      type: string
                    verdict:
                      description: The verdict, such as Unreachable.
                      maxLength: 63
                      type: string
                    voters:
                      description: Observers whose votes count. Absent if there are
                        none, or the verdict is unconfirmed.
                      items:
                        properties:
                          nodeName:
                            description: 'Node of the observer: votes are counted
                              by nodes.'
                            maxLength: 253
                            type: string
                          phiMilli:
                            description: 'Only written by version 0.1.0: the observer''s
                              suspicion level, in thousandths.'
                            maximum: 300000
                            minimum: 0
                            type: integer
                          podUID:
                            description: UID of the observer's pod.
                            maxLength: 63
                            type: string
                          zone:
                            description: Zone of the observer's node, absent if it
                              has none.
                            maxLength: 63
                            type: string
                        type: object
                      maxItems: 16
                      type: array
                    votes:
                      description: Number of votes at the verdict.
                      maximum: 1000
                      minimum: 0
                      type: integer
                  required:
                  - podUID
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - podUID
                x-kubernetes-list-type: map
              timeLost:
                description: The time that failures have cost; absent until a burn,
                  or the end of a hang.
                properties:
                  hangs:
                    description: Reported hangs that have ended, and are part of no
                      interruption.
                    properties:
                      count:
                        description: Their number.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                      recent:
                        description: The latest ten, newest first.
                        items:
                          properties:
                            seconds:
                              description: Its duration.
                              maximum: 9007199254740991
                              minimum: 0
                              type: integer
                            since:
                              description: The job's last progress before it.
                              maxLength: 40
                              type: string
                          type: object
                        maxItems: 10
                        type: array
                      seconds:
                        description: Their total duration.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                    type: object
                  interruptions:
                    description: Number of interruptions that have ended.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  lastSeconds:
                    description: Duration of the latest interruption that has ended.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  measuredInterruptions:
                    description: Interruptions that were measured by the job's progress.
                      If there are others, the sums are a lower limit.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  memberSeconds:
                    description: The sum of each interruption's duration times its
                      number of members.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                  ongoing:
                    description: The interruption that has not ended yet, if any.
                    properties:
                      awaitsProgress:
                        description: True if progress of watched ranks or traffic
                          ends it, or else 30 minutes in which the job may work unseen.
                          If neither this nor awaitsStep is true, the next intact
                          epoch ends it.
                        type: boolean
                      awaitsStep:
                        description: True if the next step ends it.
                        type: boolean
                      epoch:
                        description: The epoch whose burn began it.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                      members:
                        description: Number of members at that burn.
                        maximum: 100000
                        minimum: 0
                        type: integer
                      since:
                        description: When it began.
                        maxLength: 40
                        type: string
                    type: object
                  remainder:
                    description: The rest of an interruption that ended with the last
                      pod. It goes on only if the same job has new pods in ten minutes.
                    properties:
                      awaitsProgress:
                        description: True if progress of watched ranks or traffic
                          ends it, or else 30 minutes in which the job may work unseen.
                          If neither this nor awaitsStep is true, the next intact
                          epoch ends it.
                        type: boolean
                      awaitsStep:
                        description: True if the next step ends it.
                        type: boolean
                      epoch:
                        description: The epoch whose burn began it.
                        maximum: 9007199254740991
                        minimum: 0
                        type: integer
                      members:
                        description: Number of members at that burn.
                        maximum: 100000
                        minimum: 0
                        type: integer
                      since:
                        description: When it began.
                        maxLength: 40
                        type: string
                    type: object
                  seconds:
                    description: Total duration of the interruptions that have ended.
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                type: object
              type:
                description: 'What the pods are: ClusteredService, DistributedJob
                  or ModelReplica. Absent until the group has had a pod.'
                maxLength: 64
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- apiGroups: [fusebox.dev]
  resources: [failuregroups]
  # patch updates created groups, and removes the finalizer of earlier releases. RBAC cannot limit it to that.
  verbs: [get, list, watch, patch]
- apiGroups: [fusebox.dev]
  resources: [failuregroups/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
# A restart in place takes no ready pod that a budget needs, and the forecast promises no eviction that one would refuse.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
# The ports on which a failed pod serves, and whether it is the last ready endpoint of a Service.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
# The replicas that a service wants. Only a list finds a workload that wants none.
- apiGroups: [apps]
  resources: [statefulsets, deployments]
  verbs: [get, list]
# Publishes the CA certificates with which agents verify the operator. Server-side apply needs both verbs.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [fusebox-authorities]
  verbs: [create, patch]
- apiGroups: [fusebox.dev]
  resources: [failuregroups]
  verbs: [create, delete]
- apiGroups: [fusebox.dev]
  resources: [failuregroupprofiles]
  verbs: [list]
# A namespace's label names a profile, and a Role allows reading its own namespace. A Service can hide unready pods.
- apiGroups: [""]
  resources: [namespaces, services]
  verbs: [get]
# The sizes of workloads.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
- apiGroups: [jobset.x-k8s.io]
  resources: [jobsets]
  verbs: [get]
- apiGroups: [leaderworkerset.x-k8s.io]
  resources: [leaderworkersets]
  verbs: [get]
- apiGroups: [kubeflow.org]
  resources: [pytorchjobs, tfjobs, jaxjobs, xgboostjobs, paddlejobs, mpijobs]
  verbs: [get]
- apiGroups: [batch.volcano.sh]
  resources: [jobs]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-identity
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
# Verifies the agents' tokens.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
# Namespaces with the label fusebox.dev/inject or fusebox.dev/group get the CA certificates before their first pod.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-metrics
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
---
# Bind this role to the account of your metrics scraper.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-metrics-reader
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-node-facts
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch]
# This namespace exists if other operators repair nodes.
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [medik8s-leases]
  verbs: [get]
---
# Adds FailureGroups and their profiles to the cluster's built-in roles view, edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-view
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [fusebox.dev]
  resources: [failuregroups, failuregroupprofiles]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fusebox-operator-fusebox-system-edit
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [fusebox.dev]
  resources: [failuregroups, failuregroupprofiles]
  verbs: [create, update, patch, delete, deletecollection]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fusebox-operator-fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fusebox-operator-fusebox-system
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fusebox-operator-fusebox-system-identity
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fusebox-operator-fusebox-system-identity
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fusebox-operator-fusebox-system-metrics
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fusebox-operator-fusebox-system-metrics
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fusebox-operator-fusebox-system-node-facts
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fusebox-operator-fusebox-system-node-facts
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fusebox-operator-own
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [fusebox-operator]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [fusebox-ledger]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [fusebox-authorities]
  verbs: [get, create, patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fusebox-operator-fusebox-system
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fusebox-operator-own
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fusebox-operator-own
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fusebox-operator-fusebox-system
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fusebox-operator-fusebox-system
subjects:
- kind: ServiceAccount
  name: fusebox-operator
  namespace: fusebox-system
---
apiVersion: v1
kind: Service
metadata:
  name: fusebox-operator
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  selector:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
  ports:
  # With identity, this port has its own TLS, so a service mesh must treat it as opaque TCP.
  - {name: agents, port: 7443, targetPort: agents}
  - {name: metrics, port: 9090, targetPort: metrics, appProtocol: https}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fusebox-operator
  namespace: fusebox-system
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
  selector:
    matchLabels:
      app.kubernetes.io/name: fusebox-operator
      app.kubernetes.io/instance: fusebox
  template:
    metadata:
      labels:
        app.kubernetes.io/name: fusebox-operator
        app.kubernetes.io/instance: fusebox
        app.kubernetes.io/part-of: fusebox
        app.kubernetes.io/version: "0.7.0"
      annotations:
        kubectl.kubernetes.io/default-container: fusebox-operator
    spec:
      serviceAccountName: fusebox-operator
      enableServiceLinks: false
      terminationGracePeriodSeconds: 15
      containers:
      - name: fusebox-operator
        image: fusebox/operator:0.7.0
        imagePullPolicy: Never
        args:
        - --trust-domain=cluster.local
        - --metrics-authorization
        env:
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: FUSEBOX_LOG_FORMAT
          value: plain
        # The heap grows with this limit.
        - name: FUSEBOX_OPERATOR_MEMORY_MIB
          valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
        ports:
        - {name: agents, containerPort: 7443}
        - {name: metrics, containerPort: 9090}
        - {name: probes, containerPort: 8081}
        # On a full node, the operator needs minutes to start and seconds to answer. A restart would only repeat that.
        startupProbe:
          httpGet: {path: /healthz, port: probes}
          periodSeconds: 1
          timeoutSeconds: 10
          failureThreshold: 600
        livenessProbe:
          httpGet: {path: /healthz, port: probes}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 2
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 250m
            memory: 192Mi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
      # Spread the replicas, so that one node's failure does not stop both.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: fusebox-operator
            app.kubernetes.io/instance: fusebox
      nodeSelector:
        kubernetes.io/os: linux
---
# The operator renews its Lease at the priority of Kubernetes' own controllers, so that it stays the leader while the
# API server is overloaded.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: fusebox-operator-fusebox-system-leader-election
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  priorityLevelConfiguration: {name: leader-election}
  matchingPrecedence: 200
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects:
    - kind: ServiceAccount
      serviceAccount: {name: fusebox-operator, namespace: fusebox-system}
    resourceRules:
    - apiGroups: [coordination.k8s.io]
      resources: [leases]
      namespaces: [fusebox-system]
      verbs: [get, create, update]
---
# Refuses a new workload or pod that expects its ranks from Fusebox and would get none: each pod would run as rank 0.
# What has an owner or exists already is never refused, because that would stop a running job.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fusebox-operator-fusebox-system-ranks
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [statefulsets, deployments, daemonsets, replicasets]
    - apiGroups: [batch]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [jobs, cronjobs]
    - apiGroups: [batch.volcano.sh]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [jobs]
    - apiGroups: [jobset.x-k8s.io]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [jobsets]
    - apiGroups: [leaderworkerset.x-k8s.io]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [leaderworkersets]
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  - name: has-no-owner
    expression: "!has(object.metadata.ownerReferences)"
  - name: gets-no-ranks-from-volcano
    expression: >-
      request.kind.group != 'batch.volcano.sh' ||
      !['pytorch', 'tensorflow'].exists(plugin, plugin in dyn(object).spec.?plugins.orValue({}))
  variables:
  - name: spec
    expression: dyn(object).spec
  - name: templates
    expression: >-
      request.kind.kind == 'Pod' ? [dyn(object)] :
      request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.filter(job,
        !(job.name in ['dataset-initializer', 'model-initializer'])).map(job, job.template.spec.template) :
      request.kind.kind == 'CronJob' ? [variables.spec.jobTemplate.spec.template] :
      request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.map(job, job.template.spec.template) :
      request.kind.kind.endsWith('Runtime') ? variables.spec.template.spec.replicatedJobs.map(job, job.template.spec.template) :
      request.kind.kind == 'LeaderWorkerSet' ? ['leaderTemplate', 'workerTemplate'].filter(key,
        key in variables.spec.leaderWorkerTemplate).map(key, variables.spec.leaderWorkerTemplate[key]) :
      request.kind.kind == 'PyTorchJob' ? variables.spec.pytorchReplicaSpecs.map(role, variables.spec.pytorchReplicaSpecs[role].template) :
      request.kind.group == 'batch.volcano.sh' ? variables.spec.tasks.map(task, task.template) :
      [variables.spec.template]
  # The templates that expect their ranks from Fusebox.
  - name: pods
    expression: >-
      variables.templates.filter(t, t.?metadata.?labels[?'fusebox.dev/run'].orValue('') == 'torchrun' &&
        !t.spec.containers.exists(c, c.?env.orValue([]).exists(e,
          e.name in ['RANK', 'NODE_RANK', 'GROUP_RANK', 'PET_NODE_RANK', 'PET_RDZV_ENDPOINT', 'TF_CONFIG'])))
  - name: indexes
    expression: "[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,31,32,33,34,35,36,37,38,39,40,41,42,43,44,45,46,47,48,49,50,51,52,53,54,55,56,57,58,59,60,61,62,63].filter(n, n < size(variables.pods))"
  # Each variable from here on is a list, with the value that it has for each of those templates.
  - name: ownerKinds
    expression: >-
      variables.indexes.map(n, [{'CronJob': 'Job', 'JobSet': 'Job', 'LeaderWorkerSet': 'StatefulSet', 'Deployment': 'ReplicaSet'}[?request.kind.kind].orValue(request.kind.kind)])
  - name: inJobSet
    expression: >-
      variables.indexes.map(n, request.kind.kind == 'JobSet' || 'jobset.sigs.k8s.io/jobset-name' in variables.pods[n].metadata.labels)
  - name: annotations
    expression: >-
      variables.indexes.map(n, has(variables.pods[n].metadata.annotations) ? variables.pods[n].metadata.annotations : {})
  - name: labels
    expression: >-
      variables.indexes.map(n, has(variables.pods[n].metadata.labels) ? variables.pods[n].metadata.labels : {})
  - name: namespaceLabels
    expression: >-
      variables.indexes.map(n, has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {})
  - name: injectLabel
    expression: >-
      variables.indexes.map(n, variables.labels[n][?'fusebox.dev/inject'].orValue('') == 'true' || variables.namespaceLabels[n][?'fusebox.dev/inject'].orValue('') == 'true')
  - name: namespaceProfile
    expression: >-
      variables.indexes.map(n, variables.namespaceLabels[n][?'fusebox.dev/group'].orValue(''))
  - name: profile
    expression: >-
      variables.indexes.map(n, 'fusebox.dev/group' in variables.labels[n] ? variables.labels[n]['fusebox.dev/group'] : (variables.namespaceProfile[n] in ['training', 'serving']
        ? variables.ownerKinds[n].exists(kind, kind in ['Job', 'StatefulSet', 'PyTorchJob'])
        : !variables.ownerKinds[n].exists(kind, kind in ['ReplicaSet', 'DaemonSet'])) ? variables.namespaceProfile[n] : '')
  - name: containers
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.containers + variables.pods[n].spec.?initContainers.orValue([]))
  - name: nodeTerms
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([]))
  - name: podLimits
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.?resources.?limits.orValue({}))
  - name: skipReason
    expression: >-
      variables.indexes.map(n, variables.namespaceLabels[n][?'fusebox.dev/inject'].orValue('') == 'false'
        ? 'the namespace has the label fusebox.dev/inject=false; remove that label, or use another namespace' :
      variables.pods[n].spec.?os.?name.orValue('') == 'windows' || (!(variables.pods[n].spec.?nodeSelector[?'kubernetes.io/os'].orValue('linux') in ["linux"]) ||
        size(variables.nodeTerms[n]) > 0 && variables.nodeTerms[n].all(term, term.?matchExpressions.orValue([]).exists(e,
          e.key == 'kubernetes.io/os' && e.operator == 'In' && !e.values.exists(v, v in ["linux"]))))
        ? 'the agent runs only on Linux' :
      (!(variables.pods[n].spec.?nodeSelector[?'kubernetes.io/arch'].orValue('amd64') in ["amd64","arm64"]) ||
        size(variables.nodeTerms[n]) > 0 && variables.nodeTerms[n].all(term, term.?matchExpressions.orValue([]).exists(e,
          e.key == 'kubernetes.io/arch' && e.operator == 'In' && !e.values.exists(v, v in ["amd64","arm64"]))))
        ? 'the agent runs only on amd64 and arm64' :
      'kubernetes.io/config.mirror' in variables.annotations[n]
        ? 'a static pod cannot be changed by the API server' :
      variables.pods[n].spec.?hostNetwork.orValue(false) && variables.labels[n][?'fusebox.dev/inject'].orValue('') != 'true' &&
        !(variables.profile[n] != '' && 'fusebox.dev/group' in variables.labels[n])
        ? 'with hostNetwork the agent takes ports of the node; to allow that, label the pod itself fusebox.dev/inject=true' :
      variables.containers[n].exists(c, c.?ports.orValue([]).exists(p, p.?protocol.orValue('TCP') == 'TCP' && p.containerPort in [7946, 7117, 7118]))
        ? 'a container uses one of the ports 7946, 7117 and 7118; add the agent with the snippet and give it other ports' :
      variables.pods[n].spec.?volumes.orValue([]).exists(v, v.name in ['fusebox-state', 'fusebox-files'] && !has(v.emptyDir))
        ? 'the volume fusebox-state or fusebox-files is not an emptyDir; rename it' :
      'memory' in variables.podLimits[n] && !quantity(string(variables.podLimits[n]['memory'])).isGreaterThan(quantity('128Mi'))
        ? 'spec.resources.limits.memory leaves no room for the agent; raise it by 128Mi' :
      '')
  - name: agentIndex
    expression: >-
      variables.indexes.map(n, (variables.pods[n].spec.?initContainers.orValue([]).map(c, string(c.name)) + ['fusebox-agent']).indexOf('fusebox-agent'))
  - name: hasAgent
    expression: >-
      variables.indexes.map(n, variables.agentIndex[n] < size(variables.pods[n].spec.?initContainers.orValue([])))
  - name: mounting
    expression: >-
      variables.indexes.map(n, [0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15].filter(i, i < size(variables.pods[n].spec.containers) &&
        !variables.pods[n].spec.containers[i].?volumeMounts.orValue([]).exists(m,
          m.mountPath.matches('^/var/run/fusebox/?$') || m.?readOnly.orValue(false) && m.mountPath.matches('^(/var|/run|/var/run)/?$'))))
  - name: supervised
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.containers.exists(c,
        (c.?command.orValue([]) + c.?args.orValue([])).exists(word, word.matches(r'(^|[\s/\x22\x27])fusebox-run($|[\s\x22\x27])'))))
  - name: applicationIndex
    expression: >-
      variables.indexes.map(n, [0, variables.pods[n].spec.containers.map(c, string(c.name)).indexOf(
        string(variables.annotations[n][?'kubectl.kubernetes.io/default-container'].orValue('')))].max())
  - name: application
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.containers[variables.applicationIndex[n]])
  - name: notWrappedReason
    expression: >-
      variables.indexes.map(n, !(variables.labels[n]['fusebox.dev/run'] in ['torchrun', 'plain'])
        ? 'the label fusebox.dev/run must be torchrun or plain' :
      variables.labels[n][?'training.kubeflow.org/operator-name'].orValue('').startsWith('mpi') || variables.application[n].?command[?0].orValue('').matches('(^|/)sshd$')
        ? 'the launcher of an MPI job starts the ranks; remove the label fusebox.dev/run' :
      'ray.io/cluster' in variables.labels[n]
        ? 'Ray restarts its own workers; remove the label fusebox.dev/run' :
      variables.labels[n][?'jobset.sigs.k8s.io/replicatedjob-name'].orValue('') in ['dataset-initializer', 'model-initializer']
        ? 'an initializer runs before the other pods, so it cannot wait for them; remove the label fusebox.dev/run' :
      variables.inJobSet[n] && variables.containers[n].exists(c,
        c.name != 'fusebox-agent' && c.?restartPolicyRules.orValue([]).exists(rule, rule.action == 'RestartAllContainers' &&
          (1 in rule.?exitCodes.?values.orValue([])) == (rule.?exitCodes.?operator.orValue('') == 'In')) ||
        c.?env.orValue([]).exists(e, e.name == 'IN_PLACE_RESTART_EXIT_CODE'))
        ? 'the in-place restart of JobSet has its own barrier; remove the label fusebox.dev/run' :
      variables.pods[n].spec.?dnsPolicy.orValue('ClusterFirst') in (variables.pods[n].spec.?hostNetwork.orValue(false) ? ['Default', 'ClusterFirst'] : ['Default']) &&
        !has(variables.pods[n].spec.dnsConfig) && !has(variables.pods[n].spec.hostAliases) && variables.labels[n][?'fusebox.dev/inject'].orValue('') != 'true'
        ? 'without the DNS of the cluster the agent cannot find the operator; set dnsPolicy to ClusterFirstWithHostNet' :
      size(variables.application[n].?command.orValue([])) == 0
        ? 'container ' + variables.application[n].name + ' has no command; copy the entry point of its image there' :
      !(variables.applicationIndex[n] in variables.mounting[n]) && !variables.application[n].?volumeMounts.orValue([]).exists(m,
        m.name == 'fusebox-files' && m.mountPath.matches('^/var/run/fusebox/?$') && !has(m.subPath))
        ? 'container ' + variables.application[n].name + ' cannot get the mount /var/run/fusebox; move the mount that is in the way' :
      '')
  - name: ownAgent
    expression: >-
      variables.indexes.map(n, variables.containers[n].exists(c, c.name == 'fusebox-agent'))
  - name: deviceHolders
    expression: >-
      variables.indexes.map(n, variables.pods[n].spec.containers.filter(c, size(c.?resources.?claims.orValue([])) > 0 || c.?resources.?limits.orValue({}).exists(name, name.contains('/') && !name.contains('kubernetes.io/') && string(c.resources.limits[name]) != '0')).map(c, string(c.name)))
  - name: obstacle
    expression: >-
      variables.indexes.map(n, variables.supervised[n] ? '' : variables.labels[n][?'fusebox.dev/inject'].orValue('') == 'false' ? 'the label fusebox.dev/inject=false keeps the agent out; remove that label' : !variables.ownAgent[n] && variables.skipReason[n] != '' ? variables.skipReason[n] : variables.notWrappedReason[n] != '' ? variables.notWrappedReason[n] : size(variables.deviceHolders[n]) > 0 && !(variables.application[n].name in variables.deviceHolders[n]) &&
        variables.application[n].name != variables.annotations[n][?'kubectl.kubernetes.io/default-container'].orValue('')
        ? 'the label wraps the first container, but ' + variables.deviceHolders[n][0] + ' has the devices; ' +
          'annotate the pod template kubectl.kubernetes.io/default-container: ' + variables.deviceHolders[n][0] :
      'this installation adds no agent here; pass the manifest through kubectl fusebox inject -f FILE')
  validations:
  # The plugin's inject prints the same text.
  - expression: variables.obstacle.all(text, text == '')
    reason: Forbidden
    messageExpression: >-
      'each pod would run as rank 0, because its command is not wrapped: ' + variables.obstacle.filter(text, text != '')[0] +
      '. Otherwise state the ranks in the manifest, as with the variable RANK, or remove the label fusebox.dev/run'
---
# Warns when a workload is applied whose labels will not do what its author expects. It refuses nothing.
# It reads workloads, because a warning about a pod would reach only the pod's controller.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fusebox-operator-fusebox-system-warnings
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, fusebox-system]}
    resourceRules:
    - apiGroups: [apps]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [statefulsets, deployments, daemonsets, replicasets]
    - apiGroups: [batch]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [jobs, cronjobs]
    - apiGroups: [batch.volcano.sh]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [jobs]
    - apiGroups: [jobset.x-k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [jobsets]
    - apiGroups: [leaderworkerset.x-k8s.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [leaderworkersets]
    - apiGroups: [kubeflow.org, trainer.kubeflow.org]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [pytorchjobs, trainingruntimes, clustertrainingruntimes]
  matchConditions:
  - name: has-no-owner
    expression: "!has(object.metadata.ownerReferences)"
  - name: has-a-new-spec-or-new-labels
    expression: >-
      oldObject == null || dyn(object).spec != dyn(oldObject).spec ||
      object.metadata.?labels.orValue({}) != oldObject.metadata.?labels.orValue({})
  variables:
  - name: spec
    expression: dyn(object).spec
  - name: templates
    expression: >-
      request.kind.kind == 'CronJob' ? [variables.spec.jobTemplate.spec.template] :
      request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.map(job, job.template.spec.template) :
      request.kind.kind.endsWith('Runtime') ? variables.spec.template.spec.replicatedJobs.map(job, job.template.spec.template) :
      request.kind.kind == 'LeaderWorkerSet' ? ['leaderTemplate', 'workerTemplate'].filter(key,
        key in variables.spec.leaderWorkerTemplate).map(key, variables.spec.leaderWorkerTemplate[key]) :
      request.kind.kind == 'PyTorchJob' ? variables.spec.pytorchReplicaSpecs.map(role, variables.spec.pytorchReplicaSpecs[role].template) :
      request.kind.group == 'batch.volcano.sh' ? variables.spec.tasks.map(task, task.template) :
      [variables.spec.template]
  - name: ours
    expression: "['fusebox.dev/group', 'fusebox.dev/run', 'fusebox.dev/inject', 'fusebox.dev/restart-in-place']"
  - name: podLabels
    expression: variables.templates.map(t, t.?metadata.?labels.orValue({}))
  # The labels of the workload and of the Jobs that it creates, which reach no pod.
  - name: outerLabels
    expression: >-
      ([dyn(object)] + (
        request.kind.kind == 'CronJob' ? [variables.spec.jobTemplate] :
        request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.map(job, job.template) :
        request.kind.kind.endsWith('Runtime') ? variables.spec.template.spec.replicatedJobs.map(job, job.template) : [])
      ).map(outer, outer.?metadata.?labels.orValue({}))
  # A copy of a pod's label is not misplaced, because tools put the same labels everywhere.
  - name: misplaced
    expression: >-
      variables.ours.filter(key,
        variables.outerLabels.exists(labels, key in labels) && !variables.podLabels.exists(labels, key in labels))
  # An unknown name under our prefix, or one of our names under a prefix that resembles ours.
  - name: misspelt
    expression: >-
      (variables.podLabels + variables.outerLabels).map(labels, labels.filter(key,
        !(key in variables.ours) && key != 'fusebox.dev/exclude-from-remediation' && key.matches(
          '(?i)^fusebox[.]dev/|^(fu.{0,3}box|f[usebox]{5,7})([^/]*/|([.]dev)?[._-])(groups?|run|inject|restart-in-place)$'))
      ).filter(keys, size(keys) > 0)
  validations:
  - expression: size(variables.misspelt) == 0
    messageExpression: >-
      'Fusebox ignores the label ' + string(variables.misspelt[0][0]) + ', because it has no label of that name; ' +
      'the labels of a pod template are ' + variables.ours.join(', ')
  - expression: size(variables.misplaced) == 0
    messageExpression: >-
      'Fusebox ignores ' + variables.misplaced.map(key, string(key)).join(' and ') + ' outside a pod template; ' +
      'move ' + (size(variables.misplaced) == 1 ? 'it' : 'them') + ' to the metadata.labels of the pod template'
  - expression: >-
      variables.templates.all(t,
        !['fusebox.dev/group', 'fusebox.dev/run', 'fusebox.dev/inject'].exists(key, t.?metadata.?labels[?key].orValue('') != '') ||
        t.metadata.labels[?'fusebox.dev/inject'].orValue('') == 'false' || t.metadata.?annotations[?'fusebox.dev/not-injected'].hasValue() ||
        t.spec.containers.exists(c, c.name == 'fusebox-agent') || t.spec.?initContainers.orValue([]).exists(c, c.name == 'fusebox-agent'))
    message: >-
      a pod template has a label of Fusebox but no agent, and this installation adds none, so its pods get no
      protection; pass the manifest through kubectl fusebox inject -f FILE, and create the workload again
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fusebox-operator-fusebox-system-ranks
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  policyName: fusebox-operator-fusebox-system-ranks
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fusebox-operator-fusebox-system-warnings
  labels:
    app.kubernetes.io/name: fusebox-operator
    app.kubernetes.io/instance: fusebox
    app.kubernetes.io/part-of: fusebox
    app.kubernetes.io/version: "0.7.0"
spec:
  policyName: fusebox-operator-fusebox-system-warnings
  validationActions: [Warn]
