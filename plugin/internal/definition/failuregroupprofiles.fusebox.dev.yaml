# Generated in api/; do not edit. To renew: mvn -pl api -Dfusebox.crd.write=true test
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "failuregroupprofiles.fusebox.dev"
spec:
  group: "fusebox.dev"
  names:
    kind: "FailureGroupProfile"
    plural: "failuregroupprofiles"
    singular: "failuregroupprofile"
  scope: "Namespaced"
  versions:
  - name: "v1alpha1"
    served: true
    storage: true
    additionalPrinterColumns:
    - name: "Mode"
      type: "string"
      jsonPath: ".spec.remediation.mode"
    - name: "Readiness"
      type: "boolean"
      jsonPath: ".spec.readiness"
    - name: "Extends"
      type: "string"
      jsonPath: ".spec.extends"
    - name: "Age"
      type: "date"
      jsonPath: ".metadata.creationTimestamp"
    schema:
      openAPIV3Schema:
        type: "object"
        required:
        - "spec"
        x-kubernetes-validations:
        - rule: "!(self.metadata.name in ['training', 'serving'])"
          message: "the profiles training and serving are built in: choose another\
            \ name"
        - rule: "size(self.metadata.name) <= 63"
          message: "the name must fit into the label fusebox.dev/group: use at most\
            \ 63 characters"
        properties:
          spec:
            type: "object"
            description: "The settings of the FailureGroups for pods whose label fusebox.dev/group\
              \ names this profile."
            x-kubernetes-validations:
            - rule: "!has(self.size) || has(self.groupBy)"
              message: "size is used only with groupBy, because a known workload has\
                \ its own: remove it, or add groupBy"
            - rule: "!has(self.extends) || has(oldSelf.extends) || !(has(self.readiness)\
                \ && has(self.detection.suspicionTimeoutMilliseconds) && has(self.detection.unresponsiveTimeoutMilliseconds)\
                \ && has(self.remediation.mode) && has(self.remediation.podAction)\
                \ && has(self.remediation.nodeAction) && has(self.remediation.maxActions)\
                \ && has(self.remediation.minIntervalSeconds))"
              message: "this profile was stored with all its defaults, which would\
                \ override what it inherits: add extends with kubectl replace, or\
                \ delete the profile and create it again"
            - message: "fate RestartContainers or RestartPods needs remediation.maxActions\
                \ of at least 1: raise it, or set fate to Notify"
              rule: "!(self.fate in ['RestartContainers', 'RestartPods']) || (has(self.remediation.maxActions)\
                \ ? self.remediation.maxActions : 1) > 0"
            - message: "remediation.nodeAction needs detection.observersPerMember\
                \ of at least 2, because one observer cannot confirm that a node has\
                \ failed: raise it, or set nodeAction to None"
              rule: "(has(self.remediation.nodeAction) ? self.remediation.nodeAction\
                \ : has(self.extends) && self.extends == 'unattended' ? 'Taint' :\
                \ 'None') == 'None' || self.detection.observersPerMember >= 2"
            - message: "suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds,\
                \ because a suspected member needs one interval to answer: raise it,\
                \ or shorten the interval"
              rule: "(has(self.detection.suspicionTimeoutMilliseconds) ? self.detection.suspicionTimeoutMilliseconds\
                \ : has(self.extends) && self.extends != 'serving' ? 10000 : 250)\
                \ >= self.detection.heartbeatIntervalMilliseconds"
              fieldPath: ".detection"
            properties:
              extends:
                type: "string"
                description: "The built-in profile that gives each field which this\
                  \ one leaves out."
                enum:
                - "training"
                - "serving"
                - "unattended"
              groupBy:
                type: "array"
                description: "Label keys. Pods that have all of them, with the same\
                  \ values, form one group. Other pods are grouped by their controller.\
                  \ 1 to 8."
                minItems: 1
                maxItems: 8
                x-kubernetes-list-type: "set"
                items:
                  type: "string"
                  maxLength: 317
                  pattern: "^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$"
              size:
                type: "integer"
                description: "Number of pods in a group that groupBy forms, unless\
                  \ they have the annotation fusebox.dev/size. 2 to 1000."
                minimum: 2
                maximum: 1000
              readiness:
                type: "boolean"
                description: "Whether a pod is ready only while its group is intact\
                  \ at full size, as under serving."
              keepAfterEndSeconds:
                type: "integer"
                description: "How long a group that has incidents is kept after its\
                  \ workload has gone. With 0, it goes with its workload. If absent,\
                  \ it is 259200 (three days) under unattended, and otherwise 0. At\
                  \ most 2592000."
                minimum: 0
                maximum: 2592000
              detection:
                default:
                  detector: "PhiAccrual"
                  heartbeatIntervalMilliseconds: 200
                  timeoutMilliseconds: 1000
                  phiThresholdMilli: 8000
                  observersPerMember: 5
                  indirectProbes: 3
                  startupGraceSeconds: 30
                  onLinkFailure: "Tolerate"
                description: "How members are watched. The defaults detect a failure\
                  \ within seconds, which suits a server. A group with fusebox-run\
                  \ gets longer timeouts in their place."
                properties:
                  application:
                    description: "How each agent checks its application. Without it,\
                      \ the lifeline or a container's restart can still show a failure."
                    properties:
                      failureThreshold:
                        default: 3
                        description: "Number of failed checks in a row after which\
                          \ the application has failed. Counted after its first success.\
                          \ 1 to 100."
                        maximum: 100.0
                        minimum: 1.0
                        type: "integer"
                      grpc:
                        description: "Calls grpc.health.v1.Health on 127.0.0.1, or\
                          \ the pod's address if that refuses; SERVING passes."
                        properties:
                          port:
                            description: "Port of the application. 1 to 65535."
                            maximum: 65535.0
                            minimum: 1.0
                            type: "integer"
                        required:
                        - "port"
                        type: "object"
                      httpGet:
                        description: "Sends a GET to 127.0.0.1, or the pod's address\
                          \ if that refuses; 200 to 399 passes."
                        properties:
                          path:
                            default: "/"
                            description: "Path with query, printable ASCII without\
                              \ spaces, such as /healthz."
                            maxLength: 1024
                            minLength: 1
                            pattern: "^/[!-~]*$"
                            type: "string"
                          port:
                            description: "Port of the application. 1 to 65535."
                            maximum: 65535.0
                            minimum: 1.0
                            type: "integer"
                        required:
                        - "port"
                        type: "object"
                      periodMilliseconds:
                        default: 1000
                        description: "Time from the end of one check to the next,\
                          \ or the period in which a progress call is due. 100 to\
                          \ 3600000 ms."
                        maximum: 3600000.0
                        minimum: 100.0
                        type: "integer"
                      progress:
                        description: "After its first POST /v1/progress, a period\
                          \ without one is a failed check. Write it as progress: {}."
                        type: "object"
                      tcpSocket:
                        description: "Connects to 127.0.0.1, or the pod's address\
                          \ if that refuses. Without expect, an accepted connection\
                          \ passes, even if the server hangs."
                        properties:
                          expect:
                            description: "Text that the first 4096 bytes of the answer\
                              \ must contain, written like send. A vertical bar separates\
                              \ alternatives. It is no regular expression."
                            maxLength: 1024
                            minLength: 1
                            type: "string"
                            x-kubernetes-validations:
                            - message: "expect takes ASCII text with the escapes \\\
                                r, \\n, \\0, \\\\ and \\xFF: write other bytes so,\
                                \ in single quotes"
                              rule: "self.matches(r'^([\\t\\n\\r -\\[\\]-~]|\\\\[0nr\\\
                                \\]|\\\\x[0-9a-fA-F]{2})*$')"
                            - message: "expect needs text on both sides of each bar:\
                                \ remove the extra bar"
                              rule: "!self.startsWith('|') && !self.endsWith('|')\
                                \ && !self.contains('||')"
                          port:
                            description: "Port of the application. 1 to 65535."
                            maximum: 65535.0
                            minimum: 1.0
                            type: "integer"
                          send:
                            description: "Text to send first, with escapes for other\
                              \ bytes. At most 1024 characters."
                            maxLength: 1024
                            minLength: 1
                            type: "string"
                            x-kubernetes-validations:
                            - message: "send takes ASCII text with the escapes \\\
                                r, \\n, \\0, \\\\ and \\xFF: write other bytes so,\
                                \ in single quotes"
                              rule: "self.matches(r'^([\\t\\n\\r -\\[\\]-~]|\\\\[0nr\\\
                                \\]|\\\\x[0-9a-fA-F]{2})*$')"
                        required:
                        - "port"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "send needs expect, because a server that hangs\
                            \ still accepts bytes: add a part of its answer"
                          rule: "!has(self.send) || has(self.expect)"
                      timeoutMilliseconds:
                        default: 500
                        description: "A check that takes longer fails. Not used by\
                          \ progress. 10 to 60000 ms."
                        maximum: 60000.0
                        minimum: 10.0
                        type: "integer"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "application needs exactly one of httpGet, tcpSocket,\
                        \ grpc and progress: keep one, remove the others"
                      rule: "[has(self.httpGet), has(self.tcpSocket), has(self.grpc),\
                        \ has(self.progress)].filter(given, given).size() == 1"
                    - message: "timeoutMilliseconds must be at most periodMilliseconds,\
                        \ or checks would overlap: lower it, or raise the period"
                      rule: "has(self.progress) || self.timeoutMilliseconds <= self.periodMilliseconds"
                  detector:
                    default: "PhiAccrual"
                    description: "The failure detector that observers run."
                    enum:
                    - "ChenEstimate"
                    - "GossipCounter"
                    - "HeartbeatDeadline"
                    - "HeartbeatPath"
                    - "PhiAccrual"
                    - "Ping"
                    type: "string"
                  hang:
                    description: "When a job that makes no progress is reported, and\
                      \ when that burns the fuse. Changes apply at once."
                    properties:
                      burnAfterSeconds:
                        description: "The pause after which the fuse may burn, if\
                          \ the job waits for a named member and is past its start.\
                          \ Choose more than the job's longest pause. Without any\
                          \ of the three limits, hangs are only reported. 1 to 86400\
                          \ s."
                        maximum: 86400.0
                        minimum: 1.0
                        type: "integer"
                      burnWhenAllWaitAfterSeconds:
                        description: "The time after which the fuse may burn if every\
                          \ rank waits, as with a stuck GPU kernel or link. Needs\
                          \ fusebox-run --watch-ranks. Choose more than the job's\
                          \ longest pause. 1 to 86400 s."
                        maximum: 86400.0
                        minimum: 1.0
                        type: "integer"
                      burnWhenLifelessAfterSeconds:
                        description: "The time without a sign of life after which\
                          \ the fuse may burn, if some rank waits. It does not limit\
                          \ a pause that visibly works. Needs fusebox-run --watch-ranks\
                          \ in all pods. The limit grows with the job's own silent\
                          \ pauses, and with a raised collective timeout. 1 to 86400\
                          \ s, or 0 for never."
                        maximum: 86400.0
                        minimum: 0.0
                        type: "integer"
                      reportAfterSeconds:
                        default: 2
                        description: "Shortest pause that is reported. A member that\
                          \ has paused for longer before gets more time. 1 to 86400\
                          \ s."
                        maximum: 86400.0
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  heartbeatIntervalMilliseconds:
                    default: 200
                    description: "Time between a member's heartbeats. 50 to 10000\
                      \ ms."
                    maximum: 10000.0
                    minimum: 50.0
                    type: "integer"
                  indirectProbes:
                    default: 3
                    description: "The most helpers that probe a suspected member for\
                      \ an observer. 0 to 10."
                    maximum: 10.0
                    minimum: 0.0
                    type: "integer"
                  observersPerMember:
                    default: 5
                    description: "Target number of observers per member, on other\
                      \ nodes if possible. 1 to 16."
                    maximum: 16.0
                    minimum: 1.0
                    type: "integer"
                  onLinkFailure:
                    default: "Tolerate"
                    description: "Whether the fuse burns if only some observers cannot\
                      \ reach a member. Under Tolerate, it can still burn if several\
                      \ keep missing it through their helpers too."
                    enum:
                    - "Burn"
                    - "Tolerate"
                    type: "string"
                  phiThresholdMilli:
                    default: 8000
                    description: "Suspicion level, in thousandths, at which an observer\
                      \ probes under PhiAccrual. In its model, a healthy member reaches\
                      \ 8000 once in 10^8 intervals. 1000 to 300000."
                    maximum: 300000.0
                    minimum: 1000.0
                    type: "integer"
                  refusedTimeoutMilliseconds:
                    description: "Takes the place of suspicionTimeoutMilliseconds\
                      \ if a member's host refuses connections, as after a kill. Without\
                      \ it, the wait is 0, or suspicionTimeoutMilliseconds if you\
                      \ set that above 250. 0 to 60000 ms."
                    maximum: 60000.0
                    minimum: 0.0
                    type: "integer"
                  startupGraceSeconds:
                    default: 30
                    description: "Time for a new member's first answer, before it\
                      \ is reported missing. 1 to 3600 s."
                    maximum: 3600.0
                    minimum: 1.0
                    type: "integer"
                  suspicionTimeoutMilliseconds:
                    description: "How long observers must miss a member before it\
                      \ is declared failed; at least 1500 ms on a bad link. It grows,\
                      \ up to 16 s, for a member that answered right after such a\
                      \ verdict. With fusebox-run, 250 counts as unset, and becomes\
                      \ unresponsiveTimeoutMilliseconds, kept within 250 to 10000.\
                      \ 50 to 60000 ms."
                    maximum: 60000.0
                    minimum: 50.0
                    type: "integer"
                  timeoutMilliseconds:
                    default: 1000
                    description: "How long the detectors Ping and HeartbeatDeadline\
                      \ wait for a reply or heartbeat. 10 to 60000 ms."
                    maximum: 60000.0
                    minimum: 10.0
                    type: "integer"
                  unresponsiveTimeoutMilliseconds:
                    description: "How long a process may be silent while its host\
                      \ still accepts connections; it may be short of CPU. Recent\
                      \ stalls or a late join raise it, up to 10 s. It counts towards\
                      \ the part of suspicionTimeoutMilliseconds above 250. With fusebox-run,\
                      \ 2000 counts as unset, and becomes 60000, or 20000 in a group\
                      \ with readiness. 0 to 60000 ms."
                    maximum: 60000.0
                    minimum: 0.0
                    type: "integer"
                type: "object"
                x-kubernetes-validations:
                - message: "timeoutMilliseconds must be at least heartbeatIntervalMilliseconds\
                    \ under HeartbeatDeadline, because between two heartbeats every\
                    \ member is silent: raise it, or shorten the interval"
                  rule: "self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds\
                    \ >= self.heartbeatIntervalMilliseconds"
              fate:
                default: "Notify"
                description: "What happens to the other members when one fails. None\
                  \ only reports, and the fuse burns only if an epoch fails to form.\
                  \ Notify notifies the applications. RestartContainers also restarts\
                  \ each survivor's containers in place. RestartPods also evicts the\
                  \ survivors one by one before the next epoch, respecting PodDisruptionBudgets;\
                  \ that costs one of maxActions, and is given up after 90 s without\
                  \ progress. Both skip opted-out, JobSet and LeaderWorkerSet pods,\
                  \ and act as Notify if blocked, as by a remediation.mode other than\
                  \ Enforce, pauseRequests, a spent budget, or a missing restart rule\
                  \ or right. A restart in place runs init containers again, and under\
                  \ restartPolicy OnFailure counts against a Job's backoffLimit once\
                  \ per container."
                enum:
                - "None"
                - "Notify"
                - "RestartContainers"
                - "RestartPods"
                type: "string"
              onLeave:
                default: "Continue"
                description: "Whether a planned leave (drain, scale-down, deletion)\
                  \ burns the fuse. Under Continue, it still burns if fusebox-run\
                  \ needs that pod's unfinished rank. Under fate None, it never burns."
                enum:
                - "Burn"
                - "Continue"
                type: "string"
              reform:
                default: "Automatic"
                description: "Whether the next epoch begins by itself after a burn.\
                  \ Under Manual, it waits for a new value of the annotation fusebox.dev/resume."
                enum:
                - "Automatic"
                - "Manual"
                type: "string"
              remediation:
                default:
                  patienceSeconds: 30
                  maxUnhealthy: "25%"
                  restartDelayMilliseconds: 0
                  actOnPeersOnly: false
                  windowSeconds: 3600
                  stormCooldownSeconds: 60
                  healthyDelaySeconds: 30
                description: "Which repairs the operator may make. By default, none."
                properties:
                  actOnPeersOnly:
                    default: false
                    description: "Lets podAction, except Delete, rest on the peers'\
                      \ evidence while Kubernetes sees a healthy pod. Three quarters\
                      \ of the members asked, one each on two to five other nodes,\
                      \ must confirm the failure for 30 s."
                    type: "boolean"
                  forceDelete:
                    description: "If true, a pod that terminates on a dead node may\
                      \ be deleted by force, so that its controller replaces it. A\
                      \ member on another node must confirm the failure, and the fence\
                      \ time must pass. For clusters without fencing: if the node\
                      \ is only cut off, the program can then run twice, in some cases\
                      \ even under fusebox-run. Has no effect with podAction None\
                      \ or MarkUnready. Off if absent."
                    type: "boolean"
                  healthyDelaySeconds:
                    default: 30
                    description: "How long a node must be healthy before the operator\
                      \ removes its own cordon or taint, unless the node is opted\
                      \ out or under maintenance. The wait doubles with each relapse,\
                      \ at most six times, and ends when a member's pod fits no node.\
                      \ The taints of replace and of unattended.namespaces have their\
                      \ own rules and time limits. 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  maxActions:
                    description: "Number of repairs that may begin in windowSeconds;\
                      \ a pod's mark does not count. The next then waits for a new\
                      \ value of the annotation fusebox.dev/resume, or with replace\
                      \ for the window to pass. Under fate RestartContainers, each\
                      \ agent has this budget for itself. 0 to 1000."
                    maximum: 1000.0
                    minimum: 0.0
                    type: "integer"
                  maxSecondsWithoutProgress:
                    description: "How long a job with the label fusebox.dev/run may\
                      \ keep failing without progress before Fusebox leaves it to\
                      \ its controller. Other rules, such as a fatal exit code or\
                      \ --restarts, can change that time. Applies in every mode. 60\
                      \ to 604800 s; 3300 if absent."
                    maximum: 604800.0
                    minimum: 60.0
                    type: "integer"
                  maxUnhealthy:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "25%"
                    description: "Most repairs wait while more members are unhealthy;\
                      \ those of replace do not. Starting members do not count, and\
                      \ those of one node can count as one. 1 to 1000, or 1% to 100%\
                      \ of the members, rounded down and at least 1."
                    maxLength: 4
                    maximum: 1000.0
                    minimum: 1.0
                    pattern: "^(100|[1-9][0-9]?)%$"
                    x-kubernetes-int-or-string: true
                  minIntervalSeconds:
                    description: "Shortest time between the beginnings of two repairs.\
                      \ It delays neither a pod's mark nor fate RestartContainers.\
                      \ 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  mode:
                    description: "Observe makes no repairs. DryRun reports the repairs\
                      \ that it would make. Enforce makes them."
                    enum:
                    - "DryRun"
                    - "Enforce"
                    - "Observe"
                    type: "string"
                  nodeAction:
                    description: "The repair of a failed node. RemediationTemplate\
                      \ creates an object from remediationTemplate, for a fencing\
                      \ operator. Needs the chart's nodeActions.enabled, except for\
                      \ Taint with replace in unattended.namespaces."
                    enum:
                    - "Cordon"
                    - "None"
                    - "RemediationTemplate"
                    - "Taint"
                    type: "string"
                  nodeConditions:
                    description: "Node conditions by which other tools report a fault,\
                      \ such as GpuXidError or KernelDeadlock. They count as evidence\
                      \ against the node for podAction, nodeAction and replace. nodeAction\
                      \ on a live node needs a grant for this namespace, such as the\
                      \ chart's nodeActions.namespaces. At most 16."
                    items:
                      properties:
                        status:
                          default: "True"
                          description: "The status that means a fault: True or False."
                          maxLength: 5
                          pattern: "^(True|False)$"
                          type: "string"
                        type:
                          description: "The condition's type."
                          maxLength: 316
                          minLength: 1
                          type: "string"
                      required:
                      - "type"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  patienceSeconds:
                    default: 30
                    description: "How long a failed pod gets to recover before podAction\
                      \ restarts or removes it; nodeAction and replace do not wait\
                      \ for it. Fusebox can wait longer, as for a startup probe or\
                      \ the kubelet's back-off. 0 to 3600 s."
                    maximum: 3600.0
                    minimum: 0.0
                    type: "integer"
                  podAction:
                    description: "The repair of a failed pod, unless replace takes\
                      \ its place. A server's pod can first be taken out of its Services,\
                      \ if it belongs to a StatefulSet, Deployment or DaemonSet. MarkUnready\
                      \ does only that, for other servers too. Restart restarts its\
                      \ containers in place (see fate for side effects), and falls\
                      \ back to Evict where that cannot help. Evict and the Restart\
                      \ of a ready pod respect PodDisruptionBudgets; Delete does not."
                    enum:
                    - "Delete"
                    - "Evict"
                    - "MarkUnready"
                    - "None"
                    - "Restart"
                    type: "string"
                  remediationTemplate:
                    description: "The template for nodeAction RemediationTemplate."
                    properties:
                      apiVersion:
                        description: "API group and version of the template, such\
                          \ as self-node-remediation.medik8s.io/v1alpha1."
                        maxLength: 317
                        minLength: 1
                        pattern: "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?v[0-9][a-z0-9]*$"
                        type: "string"
                      kind:
                        description: "Kind of the template, such as SelfNodeRemediationTemplate."
                        maxLength: 63
                        minLength: 1
                        pattern: "^[A-Z][A-Za-z0-9]*$"
                        type: "string"
                      name:
                        description: "Name of the template."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"
                        type: "string"
                    required:
                    - "apiVersion"
                    - "kind"
                    - "name"
                    type: "object"
                  replace:
                    description: "If true, a DistributedJob under fusebox-run, or\
                      \ a ModelReplica of a LeaderWorkerSet, may get a new pod for\
                      \ a lost one, and podAction, forceDelete and actOnPeersOnly\
                      \ have no effect. A job may also leave a node on which one pod\
                      \ keeps failing, whatever nodeAction says, if the chart allows\
                      \ the taint. A ClusteredService keeps its podAction. In mode\
                      \ Enforce, unless fate is None, a command is killed 30 s after\
                      \ its pod's last contact; longer detection timeouts raise that\
                      \ time. Off if absent."
                    type: "boolean"
                  restartDelayMilliseconds:
                    default: 0
                    description: "Under fate RestartContainers: time for the application\
                      \ to flush between notification and restart. At least 5 s apply\
                      \ where members may finish, as in a Job. 0 to 600000 ms."
                    maximum: 600000.0
                    minimum: 0.0
                    type: "integer"
                  stormCooldownSeconds:
                    default: 60
                    description: "How long most repairs wait after a storm of failures.\
                      \ 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  unsavedWorkSeconds:
                    description: "The work that a restart of the job loses, such as\
                      \ the time between its checkpoints. A job that has become slower\
                      \ is interrupted to leave a node only once it has lost more\
                      \ than this and a restart. With --save-within in all pods it\
                      \ counts as 0; otherwise, if it is absent, the job is not interrupted\
                      \ for that. 0 to 604800 s."
                    maximum: 604800.0
                    minimum: 0.0
                    type: "integer"
                  windowSeconds:
                    default: 3600
                    description: "The time in which maxActions counts. 1 to 86400\
                      \ s."
                    maximum: 86400.0
                    minimum: 1.0
                    type: "integer"
                type: "object"
                x-kubernetes-validations:
                - message: "nodeAction RemediationTemplate needs remediationTemplate:\
                    \ name the template's apiVersion, kind and name, or set nodeAction\
                    \ to None"
                  rule: "(has(self.nodeAction) ? self.nodeAction : 'None') != 'RemediationTemplate'\
                    \ || has(self.remediationTemplate)"
                - message: "remediationTemplate is used by nodeAction RemediationTemplate\
                    \ only: remove it, or set nodeAction to RemediationTemplate"
                  rule: "(has(self.nodeAction) ? self.nodeAction : 'None') == 'RemediationTemplate'\
                    \ || !has(self.remediationTemplate)"
