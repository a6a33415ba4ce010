# Generated from the classes in api/; do not edit. To renew: mvn -pl api -Dfusebox.crd.write=true test
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "failuregroups.fusebox.dev"
spec:
  group: "fusebox.dev"
  names:
    kind: "FailureGroup"
    categories:
    - "fusebox"
    plural: "failuregroups"
    shortNames:
    - "fgrp"
    singular: "failuregroup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.fuse"
      name: "Fuse"
      priority: 0
      type: "string"
    - jsonPath: ".status.epoch"
      name: "Epoch"
      priority: 0
      type: "integer"
    - jsonPath: ".status.members.selected"
      name: "Members"
      priority: 0
      type: "integer"
    - jsonPath: ".status.members.healthy"
      name: "Healthy"
      priority: 0
      type: "integer"
    - jsonPath: ".spec.remediation.mode"
      name: "Mode"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 0
      type: "string"
    - jsonPath: ".status.type"
      name: "Type"
      priority: 0
      type: "string"
    - jsonPath: ".status.step"
      name: "Step"
      priority: 0
      type: "integer"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    - jsonPath: ".status.members.suspected"
      name: "Suspected"
      priority: 1
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"RemediationAllowed\")].status"
      name: "Allowed"
      priority: 1
      type: "string"
    - jsonPath: ".status.lastAction.action"
      name: "Last-Action"
      priority: 1
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"ApplicationProgressing\")].reason"
      name: "Progress"
      priority: 1
      type: "string"
    - jsonPath: ".status.problems[0].severity"
      name: "Severity"
      priority: 0
      type: "string"
    - jsonPath: ".status.problems[0].headline"
      name: "Problem"
      priority: 0
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            description: "Which pods belong together, and what a failure of one means\
              \ for the others."
            properties:
              detection:
                default:
                  detector: "PhiAccrual"
                  heartbeatIntervalMilliseconds: 200
                  timeoutMilliseconds: 1000
                  phiThresholdMilli: 8000
                  observersPerMember: 5
                  indirectProbes: 3
                  suspicionTimeoutMilliseconds: 250
                  unresponsiveTimeoutMilliseconds: 2000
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
                    default: 250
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
                    default: 2000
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
                - message: "suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds,\
                    \ because a suspected member needs one interval to answer: raise\
                    \ it, or shorten the interval"
                  rule: "self.suspicionTimeoutMilliseconds >= self.heartbeatIntervalMilliseconds"
                - message: "timeoutMilliseconds must be at least heartbeatIntervalMilliseconds\
                    \ under HeartbeatDeadline, because between two heartbeats every\
                    \ member is silent: raise it, or shorten the interval"
                  rule: "self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds\
                    \ >= self.heartbeatIntervalMilliseconds"
              elastic:
                description: "Whether a group with fusebox-run may run with as few\
                  \ as two pods when minMembers is 2. It has no effect with a larger\
                  \ minMembers."
                type: "boolean"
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
              minMembers:
                default: 2
                description: "Number of ready members that an epoch needs to begin.\
                  \ At 2, a group with fusebox-run needs all pods of its workload,\
                  \ unless it is elastic. Above 2, that many are also enough for the\
                  \ condition Ready; at 2, Ready needs every selected pod, and a StatefulSet\
                  \ or Deployment that wants one replica forms an epoch alone, unless\
                  \ it uses fusebox-run. A created group without fusebox-run subtracts\
                  \ its succeeded pods. 2 to 1000."
                maximum: 1000.0
                minimum: 2.0
                type: "integer"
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
                  mode: "Observe"
                  podAction: "Restart"
                  nodeAction: "None"
                  patienceSeconds: 30
                  maxUnhealthy: "25%"
                  restartDelayMilliseconds: 0
                  actOnPeersOnly: false
                  maxActions: 5
                  windowSeconds: 3600
                  minIntervalSeconds: 60
                  stormCooldownSeconds: 60
                  healthyDelaySeconds: 30
                  pauseRequests: []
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
                    default: 5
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
                    default: 60
                    description: "Shortest time between the beginnings of two repairs.\
                      \ It delays neither a pod's mark nor fate RestartContainers.\
                      \ 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  mode:
                    default: "Observe"
                    description: "Observe makes no repairs. DryRun reports the repairs\
                      \ that it would make. Enforce makes them."
                    enum:
                    - "DryRun"
                    - "Enforce"
                    - "Observe"
                    type: "string"
                  nodeAction:
                    default: "None"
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
                  pauseRequests:
                    default: []
                    description: "Reasons to pause, such as an upgrade. While there\
                      \ is one, no repair begins and detection.hang burns no fuse.\
                      \ At most 16, all different."
                    items:
                      maxLength: 256
                      minLength: 1
                      type: "string"
                    maxItems: 16
                    type: "array"
                    x-kubernetes-list-type: "set"
                  podAction:
                    default: "Restart"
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
                  rule: "self.nodeAction != 'RemediationTemplate' || has(self.remediationTemplate)"
                - message: "remediationTemplate is used by nodeAction RemediationTemplate\
                    \ only: remove it, or set nodeAction to RemediationTemplate"
                  rule: "self.nodeAction == 'RemediationTemplate' || !has(self.remediationTemplate)"
              selector:
                description: "Pods of this namespace that belong to the group. A pod\
                  \ may be in several groups. The selector can change only to get\
                  \ fusebox.dev/ended in matchLabels, which ends the group for good."
                properties:
                  matchExpressions:
                    description: "Further requirements on labels; all must hold. At\
                      \ most 16."
                    items:
                      properties:
                        key:
                          description: "Key of the label."
                          maxLength: 317
                          minLength: 1
                          type: "string"
                        operator:
                          description: "How the label's value relates to the given\
                            \ values."
                          enum:
                          - "DoesNotExist"
                          - "Exists"
                          - "In"
                          - "NotIn"
                          type: "string"
                        values:
                          description: "Values for In and NotIn; empty for Exists\
                            \ and DoesNotExist. At most 32."
                          items:
                            maxLength: 63
                            type: "string"
                          maxItems: 32
                          type: "array"
                      required:
                      - "key"
                      - "operator"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "In and NotIn need values, Exists and DoesNotExist\
                          \ must have none: add values, remove them, or choose another\
                          \ operator"
                        rule: "self.operator in ['In', 'NotIn'] ? has(self.values)\
                          \ && size(self.values) > 0 : !has(self.values) || size(self.values)\
                          \ == 0"
                    maxItems: 16
                    type: "array"
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      type: "string"
                    description: "Labels that a pod must have, with these values.\
                      \ At most 16."
                    maxProperties: 16
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "selector cannot be changed: create another FailureGroup\
                    \ instead"
                  rule: "self == oldSelf || (has(self.matchLabels) && 'fusebox.dev/ended'\
                    \ in self.matchLabels)"
                - message: "selector must name at least one label: an empty one would\
                    \ select every pod of the namespace"
                  rule: "(has(self.matchLabels) && size(self.matchLabels) > 0) ||\
                    \ (has(self.matchExpressions) && size(self.matchExpressions) >\
                    \ 0)"
            required:
            - "selector"
            type: "object"
            x-kubernetes-validations:
            - message: "fate RestartContainers or RestartPods needs remediation.maxActions\
                \ of at least 1: raise it, or set fate to Notify"
              rule: "!(self.fate in ['RestartContainers', 'RestartPods']) || self.remediation.maxActions\
                \ > 0"
            - message: "remediation.nodeAction needs detection.observersPerMember\
                \ of at least 2, because one observer cannot confirm that a node has\
                \ failed: raise it, or set nodeAction to None"
              rule: "self.remediation.nodeAction == 'None' || self.detection.observersPerMember\
                \ >= 2"
          status:
            description: "The group's state, written by the operator."
            properties:
              conditions:
                description: "The group's conditions. Their reasons are listed in\
                  \ docs/reference/status.md of Fusebox's repository."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed, RFC 3339."
                      maxLength: 40
                      type: "string"
                    message:
                      description: "What happened, and what you can do."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that it describes."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    reason:
                      description: "Why, as one CamelCase word."
                      maxLength: 64
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      maxLength: 7
                      type: "string"
                    type:
                      description: "Name of the condition."
                      maxLength: 64
                      type: "string"
                  required:
                  - "type"
                  type: "object"
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              epoch:
                description: "The group's current attempt to run, from 1."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              fence:
                description: "For the operator's next leader: which commands may run,\
                  \ and for how long without contact."
                properties:
                  epoch:
                    description: "The epoch for which the other fields hold."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  gracePeriodSeconds:
                    description: "The longest grace period of these pods."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  hardLeaseMilliseconds:
                    description: "The hard lease that all these commands hold; 0 if\
                      \ one may hold none."
                    maximum: 3600000.0
                    minimum: 0.0
                    type: "integer"
                  milliseconds:
                    description: "The fence time of these commands."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  pods:
                    description: "The pods whose commands may run, as eight characters\
                      \ of a hash for each."
                    maxLength: 16000
                    type: "string"
                  witnessNodes:
                    description: "The nodes of some pods whose end would end every\
                      \ other command."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 4
                    type: "array"
                type: "object"
              fuse:
                description: "The epoch's state: Forming, Intact or Burnt."
                enum:
                - "Burnt"
                - "Forming"
                - "Intact"
                type: "string"
              hang:
                description: "Present while a hang is reported, with or without a\
                  \ named pod."
                properties:
                  errorLines:
                    description: "Where the first pod's log has its standard error,\
                      \ or what --error-lines copies."
                    maxLength: 1024
                    type: "string"
                  output:
                    description: "The beginning of the output of fusebox-run's --on-hang\
                      \ command, or where that pod's log has it."
                    maxLength: 2048
                    type: "string"
                  pods:
                    description: "Pods that the others seem to wait for. At most 8;\
                      \ none if no pod stands out."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 8
                    type: "array"
                  processes:
                    description: "The ranks that the others wait for, from fusebox-run\
                      \ --watch-ranks. At most 16. They may be left out during an\
                      \ upgrade of the operator."
                    items:
                      properties:
                        location:
                          description: "File and line of the main thread, if known."
                          maxLength: 96
                          type: "string"
                        member:
                          description: "Name of the pod."
                          maxLength: 253
                          type: "string"
                        pid:
                          description: "The process id within its container."
                          maximum: 2.147483647E9
                          minimum: 0.0
                          type: "integer"
                        rank:
                          description: "The rank in PyTorch's default process group."
                          maximum: 2.147483647E9
                          minimum: 0.0
                          type: "integer"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  seconds:
                    description: "The time from hang.since to the agents' latest report."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  since:
                    description: "The job's last progress. Absent while the time counts\
                      \ as an interruption."
                    maxLength: 40
                    type: "string"
                type: "object"
              incidents:
                description: "The five newest burns, newest first. Under reform Automatic,\
                  \ those that Fusebox traces to a stop of the whole job are left\
                  \ out."
                items:
                  properties:
                    action:
                      description: "A repair that it got, or None."
                      maxLength: 63
                      type: "string"
                    at:
                      description: "When the operator learnt of the burn."
                      maxLength: 40
                      type: "string"
                    cause:
                      description: "Why the fuse burnt."
                      maxLength: 320
                      type: "string"
                    detectionMilliseconds:
                      description: "Median time from a member's first suspicion, not\
                        \ from the failure, to its notification. Newest incident only."
                      maximum: 2.147483647E9
                      minimum: 0.0
                      type: "integer"
                    epoch:
                      description: "The epoch that burnt."
                      maximum: 9.007199254740991E15
                      minimum: 1.0
                      type: "integer"
                    firstError:
                      description: "Under fusebox-run: the error that Fusebox takes\
                        \ for the cause, or for which it gives up."
                      properties:
                        errorLines:
                          description: "The error's lines, or any summary and where\
                            \ they are logged."
                          maxLength: 1024
                          type: "string"
                        exitCode:
                          description: "The command's exit code, or the one that counts\
                            \ for its failed rank. It is absent if it is 0, or if\
                            \ a burn for another reason stopped the command."
                          maximum: 255.0
                          minimum: 1.0
                          type: "integer"
                        givenUp:
                          description: "True if the error has a step, and repeats\
                            \ has reached fusebox-run's --give-up-after."
                          type: "boolean"
                        pod:
                          description: "Name of the pod."
                          maxLength: 253
                          type: "string"
                        repeats:
                          description: "How many errors in a row had this exit code\
                            \ and step; 1 without a step."
                          maximum: 2.147483647E9
                          minimum: 1.0
                          type: "integer"
                        step:
                          description: "The last step that the application reported,\
                            \ if any."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                      type: "object"
                    how:
                      description: "How the epoch ended, as one word, such as Killed,\
                        \ Frozen, Silent or Hung."
                      maxLength: 63
                      type: "string"
                    id:
                      description: "Epoch and number of the incident."
                      maxLength: 63
                      type: "string"
                    lastStep:
                      description: "The highest last step of the survivors at the\
                        \ burn, or of any member if they have none."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    members:
                      description: "The pods that the cause is about. At most 8."
                      items:
                        properties:
                          name:
                            description: "Name of the pod."
                            maxLength: 253
                            type: "string"
                          node:
                            description: "Node of the pod."
                            maxLength: 253
                            type: "string"
                        type: "object"
                      maxItems: 8
                      type: "array"
                    message:
                      description: "In sentences: what failed, the notifications,\
                        \ what Fusebox did, and the recovery."
                      maxLength: 640
                      type: "string"
                    notifiedMembers:
                      description: "Members that reported the burn to the operator,\
                        \ without the failed ones."
                      maximum: 1000.0
                      minimum: 0.0
                      type: "integer"
                    origin:
                      description: "Only written by version 0.1.0: the member that\
                        \ burnt the fuse first."
                      maxLength: 253
                      type: "string"
                    podUIDs:
                      description: "UIDs of the pods that the cause is about. At most\
                        \ 32."
                      items:
                        maxLength: 63
                        type: "string"
                      maxItems: 32
                      type: "array"
                    replacingPods:
                      description: "True while fate RestartPods replaces the survivors."
                      type: "boolean"
                    result:
                      description: "How the repair ended, or the first rule that blocked\
                        \ it. Newest incident only."
                      maxLength: 63
                      type: "string"
                    resumedStep:
                      description: "An application's first step in a later epoch,\
                        \ before the next burn."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    rules:
                      description: "Only written by version 0.1.0: the result of each\
                        \ repair rule."
                      items:
                        properties:
                          holds:
                            description: "Whether it allowed an action."
                            type: "boolean"
                          reason:
                            description: "Why, as one CamelCase word."
                            maxLength: 64
                            type: "string"
                          rule:
                            description: "Name of the rule."
                            maxLength: 63
                            type: "string"
                        type: "object"
                      maxItems: 32
                      type: "array"
                    timeline:
                      description: "What was observed of the failure and the recovery,\
                        \ in the order of time."
                      items:
                        properties:
                          event:
                            description: "What happened, as one word. Recorded is\
                              \ the time in at."
                            maxLength: 63
                            type: "string"
                          milliseconds:
                            description: "Time since the first point."
                            maximum: 9.007199254740991E15
                            minimum: 0.0
                            type: "integer"
                        type: "object"
                      maxItems: 24
                      type: "array"
                    votes:
                      description: "The observers' votes against the failed pods.\
                        \ At most 16. Absent unless the verdict is Unreachable, LinkDegraded\
                        \ or Isolated."
                      items:
                        properties:
                          member:
                            description: "Name of the pod that the vote is against."
                            maxLength: 253
                            type: "string"
                          node:
                            description: "Node of the observer."
                            maxLength: 253
                            type: "string"
                          observer:
                            description: "Name of the pod that voted."
                            maxLength: 253
                            type: "string"
                          phiMilli:
                            description: "The observer's suspicion level when it voted,\
                              \ in thousandths. At most 300000."
                            maximum: 300000.0
                            minimum: 0.0
                            type: "integer"
                        type: "object"
                      maxItems: 16
                      type: "array"
                  required:
                  - "id"
                  type: "object"
                maxItems: 10
                type: "array"
                x-kubernetes-list-map-keys:
                - "id"
                x-kubernetes-list-type: "map"
              intent:
                description: "Only written by version 0.1.0: the repair that was about\
                  \ to begin."
                properties:
                  action:
                    description: "Name of the action."
                    maxLength: 63
                    type: "string"
                  deadline:
                    description: "Not to be begun after this, RFC 3339."
                    maxLength: 40
                    type: "string"
                  id:
                    description: "Identifies the action; an order with this id is\
                      \ obeyed once."
                    maxLength: 63
                    type: "string"
                  leaderEpoch:
                    description: "The leader that wrote it; a later one decides anew."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  nodeName:
                    description: "Node of that pod."
                    maxLength: 253
                    type: "string"
                  podName:
                    description: "Name of that pod."
                    maxLength: 253
                    type: "string"
                  podUID:
                    description: "UID of the pod whose case it is about."
                    maxLength: 63
                    type: "string"
                  recordHash:
                    description: "Hash of the record of all rules that allowed it."
                    maxLength: 128
                    type: "string"
                  resourceVersion:
                    description: "Resource version of the target when the rules were\
                      \ checked."
                    maxLength: 64
                    type: "string"
                  targetUID:
                    description: "UID of the one object that may be touched: that\
                      \ pod, or its node."
                    maxLength: 63
                    type: "string"
                type: "object"
                x-kubernetes-map-type: "atomic"
              lastAction:
                description: "The operator's newest repair that has a result. A pod's\
                  \ mark does not count."
                properties:
                  action:
                    description: "Restart, Evict, Delete, ForceDelete, Cordon, Taint\
                      \ or RemediationTemplate."
                    maxLength: 63
                    type: "string"
                  at:
                    description: "When it ended."
                    maxLength: 40
                    type: "string"
                  podUID:
                    description: "UID of the pod that the repair was for."
                    maxLength: 63
                    type: "string"
                  result:
                    description: "Done, TargetGone or Disobeyed."
                    maxLength: 63
                    type: "string"
                type: "object"
              leaderEpoch:
                description: "Only written by version 0.1.0: the term of the operator's\
                  \ leader."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              members:
                description: "Numbers of members by state."
                properties:
                  healthy:
                    description: "Members of this epoch that are connected to the\
                      \ operator, and show no problem, such as a failure or an unfinished\
                      \ start."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  reporting:
                    description: "Selected pods whose agents are connected to the\
                      \ operator."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  selected:
                    description: "Pods that the selector matches and that are neither\
                      \ terminating nor finished."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  suspected:
                    description: "Members that were declared failed, and are not yet\
                      \ back, ending or gone. Counted up to 32."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                type: "object"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              pace:
                description: "How fast a job without readiness works, beside its past.\
                  \ Absent until its steps or collectives were counted for a while."
                properties:
                  leftNodes:
                    description: "For the operator's next leader: the suspected nodes\
                      \ that a pod has left."
                    items:
                      properties:
                        at:
                          description: "When the pod left it."
                          maxLength: 40
                          type: "string"
                        node:
                          description: "Its name."
                          maxLength: 253
                          type: "string"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  lostSeconds:
                    description: "The time that all slowdowns have cost, the present\
                      \ one included. It is no part of timeLost."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  members:
                    description: "Number of members. A job of another size begins\
                      \ with a new usual pace."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  slowdown:
                    description: "The present slowdown, of at least 5 %. It takes\
                      \ about half an hour or more to show."
                    properties:
                      lostSeconds:
                        description: "The time that it has cost so far."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                      microseconds:
                        description: "How long one unit takes now."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                      resumeHash:
                        description: "Hash of the annotation fusebox.dev/resume. A\
                          \ new value accepts the present pace."
                        maxLength: 64
                        type: "string"
                      since:
                        description: "About when it began."
                        maxLength: 40
                        type: "string"
                    type: "object"
                  suspects:
                    description: "The pods that may slow the job down, the likeliest\
                      \ first. A degraded link is listed even while the job is not\
                      \ slower."
                    items:
                      properties:
                        message:
                          description: "The evidence, as a sentence."
                          maxLength: 400
                          type: "string"
                        node:
                          description: "Its node."
                          maxLength: 253
                          type: "string"
                        pod:
                          description: "The pod's name."
                          maxLength: 253
                          type: "string"
                        reason:
                          description: "DegradedLink, NodeCondition, MoreWork or NewNode.\
                            \ Only the first two can move the pod."
                          maxLength: 32
                          type: "string"
                        slowsJob:
                          description: "Whether Fusebox takes this for the cause of\
                            \ a slowdown; absent while that is not known."
                          type: "boolean"
                      type: "object"
                    maxItems: 8
                    type: "array"
                  trains:
                    description: "True once watched ranks often show backward passes.\
                      \ A time without any is then an evaluation."
                    type: "boolean"
                  unit:
                    description: "What is counted: Step, or Collective if the job\
                      \ reports no steps."
                    maxLength: 32
                    type: "string"
                  usualMicroseconds:
                    description: "How long one unit usually takes; absent while that\
                      \ is not known."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                type: "object"
              problems:
                description: "What is wrong, most urgent first: present trouble, then\
                  \ gaps in the set-up. At most 16; absent if nothing is."
                items:
                  properties:
                    condition:
                      description: "The type of the condition that it repeats, if\
                        \ any."
                      maxLength: 63
                      type: "string"
                    headline:
                      description: "What is wrong, in one sentence. That of the first\
                        \ problem is the group's headline."
                      maxLength: 256
                      type: "string"
                    message:
                      description: "What is wrong."
                      maxLength: 1024
                      type: "string"
                    reason:
                      description: "One word in CamelCase. docs/reference/status.md\
                        \ of Fusebox's repository lists them."
                      maxLength: 63
                      type: "string"
                    remedy:
                      description: "A change that helps. Absent if none is known,\
                        \ or if the message names it."
                      maxLength: 512
                      type: "string"
                    severity:
                      description: "Error: the job is in trouble now, or its labels,\
                        \ profile or spec ask for something that cannot work as set\
                        \ up. Warning: anything else, such as a start, a guess or\
                        \ a weakness, which can still block a repair."
                      maxLength: 16
                      type: "string"
                  type: "object"
                maxItems: 16
                type: "array"
              protection:
                description: "What each kind of fault would do. It can lag behind\
                  \ the pods until the group is healthy."
                properties:
                  agentVersions:
                    description: "The agents' versions, distinct and sorted. At most\
                      \ 8."
                    items:
                      maxLength: 63
                      type: "string"
                    maxItems: 8
                    type: "array"
                  faults:
                    description: "One entry each for Crash, Hang, FrozenPod, LostNode,\
                      \ BadNode and Drain, in this order."
                    items:
                      properties:
                        fault:
                          description: "Crash, Hang, FrozenPod, LostNode, BadNode\
                            \ or Drain."
                          maxLength: 32
                          type: "string"
                        follows:
                          description: "What follows, in sentences."
                          maxLength: 256
                          type: "string"
                        improve:
                          description: "A change that would improve the outcome. Absent\
                            \ if none is known."
                          maxLength: 256
                          type: "string"
                        noticed:
                          description: "When the fault is noticed, such as: at once,\
                            \ after 10 s, never."
                          maxLength: 63
                          type: "string"
                        outcome:
                          description: "Restart: programs start again in the same\
                            \ pods. Replace: pods are replaced without a person. Move:\
                            \ the node is closed, and the pod moves. Wait: recovery\
                            \ is left to a person, a controller or Kubernetes' own\
                            \ slow eviction. Notify: the members are notified, and\
                            \ no recovery is promised. Report: it is reported, and\
                            \ none is promised. Unnoticed: Fusebox does not diagnose\
                            \ it. Unknown: the operator cannot tell, as before the\
                            \ group's first pod."
                          maxLength: 32
                          type: "string"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  profile:
                    description: "The profile in force. Absent for a hand-written\
                      \ group."
                    maxLength: 253
                    type: "string"
                  wrappedContainers:
                    description: "Names of the containers whose command runs under\
                      \ fusebox-run. At most 8."
                    items:
                      maxLength: 63
                      type: "string"
                    maxItems: 8
                    type: "array"
                type: "object"
              recovery:
                description: "The job's latest attempts, from which the operator chooses\
                  \ the next rung of its recovery."
                properties:
                  attempts:
                    description: "Up to 16 attempts, oldest first: the latest, and\
                      \ older ones that still matter."
                    items:
                      properties:
                        at:
                          description: "When it ended."
                          maxLength: 40
                          type: "string"
                        end:
                          description: "Failed, Interrupted or Unanswered."
                          maxLength: 63
                          type: "string"
                        epoch:
                          description: "The epoch of the attempt."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                        error:
                          description: "A hash that is equal for two occurrences of\
                            \ one error."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                        exitCode:
                          description: "The exit code of the error; 0 if none is known."
                          maximum: 2.147483647E9
                          minimum: 0.0
                          type: "integer"
                        highestStep:
                          description: "The step that a later attempt has to pass."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                        newStage:
                          description: "Whether the step fell by over half during\
                            \ the run."
                          type: "boolean"
                        next:
                          description: "The rung that followed: Restart, NewPod, AnotherNode\
                            \ or HandOver."
                          maxLength: 63
                          type: "string"
                        node:
                          description: "The node that alone is suspected of having\
                            \ caused the end."
                          maxLength: 253
                          type: "string"
                        pod:
                          description: "A hash of the suspected pod on that node."
                          maxLength: 16
                          type: "string"
                        rank:
                          description: "A hash of that pod's place in its workload."
                          maxLength: 16
                          type: "string"
                        repeats:
                          description: "The count of --give-up-after."
                          maximum: 2.147483647E9
                          minimum: 0.0
                          type: "integer"
                        seconds:
                          description: "How long the commands ran; an estimate if\
                            \ the operator's leader changed."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                        step:
                          description: "The last step that the program reported."
                          maximum: 9.007199254740991E15
                          minimum: 0.0
                          type: "integer"
                        streak:
                          description: "The failures in a row that got no further,\
                            \ with the first of them."
                          maximum: 2.147483647E9
                          minimum: 0.0
                          type: "integer"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  handOvers:
                    description: "The hand-overs to the controller since the commands\
                      \ last ran."
                    maximum: 2.147483647E9
                    minimum: 0.0
                    type: "integer"
                  owners:
                    description: "The UIDs by which this run of the workload is known,\
                      \ with spaces between them."
                    maxLength: 600
                    type: "string"
                  renewed:
                    description: "Whether a lifeless job has used its one try with\
                      \ new pods since its last progress."
                    type: "boolean"
                  waitedMinutes:
                    description: "The minutes of waiting for an epoch that count towards\
                      \ a hand-over. A run, a hand-over or new pods for all reset\
                      \ it."
                    maximum: 2.147483647E9
                    minimum: 0.0
                    type: "integer"
                type: "object"
              repairs:
                description: "The recent repairs, by which maxActions and minIntervalSeconds\
                  \ are checked."
                properties:
                  actions:
                    description: "The recorded actions, newest first. One repair can\
                      \ have several, or cover several pods, as under fate RestartPods."
                    items:
                      properties:
                        action:
                          description: "A value of podAction or nodeAction, or ForceDelete;\
                            \ empty for a repair by version 0.1.0."
                          maxLength: 63
                          type: "string"
                        at:
                          description: "When the action began."
                          maxLength: 40
                          type: "string"
                        id:
                          description: "The same for every attempt at this action."
                          maxLength: 63
                          type: "string"
                        uid:
                          description: "UID of the pod or node; empty for a repair\
                            \ by version 0.1.0."
                          maxLength: 63
                          type: "string"
                      type: "object"
                    maxItems: 1000
                    type: "array"
                  exhausted:
                    description: "Whether maxActions was reached without remediation.replace;\
                      \ it lasts until the annotation fusebox.dev/resume has a new\
                      \ value."
                    type: "boolean"
                  resumeHash:
                    description: "Hash of the annotation fusebox.dev/resume under\
                      \ which these repairs count."
                    maxLength: 16
                    type: "string"
                type: "object"
              runTime:
                description: "How long the job has run, interruptions included. With\
                  \ timeLost, it gives the goodput."
                properties:
                  earlierLostSeconds:
                    description: "The part of timeLost.seconds from before the run\
                      \ time was counted, if any."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  seconds:
                    description: "The total duration of earlier runs."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  since:
                    description: "When the present run had its first intact epoch,\
                      \ or went on after the loss of all pods; absent between runs."
                    maxLength: 40
                    type: "string"
                type: "object"
              step:
                description: "The lowest step that the members' applications report.\
                  \ Updated about every 30 s; absent unless the fuse is intact, or\
                  \ was when the group ended."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              suspects:
                description: "Members that were declared failed, and are not yet back,\
                  \ ending or gone. At most 32; none in a pair with a broken link."
                items:
                  properties:
                    action:
                      description: "The repair that settings and evidence call for,\
                        \ or None. Absent without a decision."
                      maxLength: 63
                      type: "string"
                    blockedBy:
                      description: "The first rule that blocks that repair, if any."
                      maxLength: 64
                      type: "string"
                    channels:
                      description: "Only written by version 0.1.0: evidence from sources\
                        \ other than the observers."
                      properties:
                        agentStream:
                          description: "The stream of the pod's agent to the operator."
                          enum:
                          - "Connected"
                          - "Lost"
                          type: "string"
                        nodeLease:
                          description: "The node's Lease, by when the operator saw\
                            \ it change: Fresh; Stale from half of its duration without\
                            \ a change; Expired from the whole; Unknown if the operator\
                            \ has not looked for so long itself."
                          enum:
                          - "Expired"
                          - "Fresh"
                          - "Stale"
                          - "Unknown"
                          type: "string"
                        nodeReady:
                          description: "Condition Ready of the node."
                          enum:
                          - "False"
                          - "True"
                          - "Unknown"
                          type: "string"
                        podReady:
                          description: "Condition Ready of the pod."
                          enum:
                          - "False"
                          - "True"
                          - "Unknown"
                          type: "string"
                      type: "object"
                    epoch:
                      description: "The epoch of the verdict."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    nodeName:
                      description: "Node of the pod."
                      maxLength: 253
                      type: "string"
                    observers:
                      description: "Number of its observers at the verdict."
                      maximum: 1000.0
                      minimum: 0.0
                      type: "integer"
                    phiMilliAtVerdict:
                      description: "Highest suspicion level at the verdict, in thousandths."
                      maximum: 300000.0
                      minimum: 0.0
                      type: "integer"
                    podName:
                      description: "Name of the pod."
                      maxLength: 253
                      type: "string"
                    podUID:
                      description: "UID of the pod."
                      maxLength: 63
                      type: "string"
                    since:
                      description: "When the operator learnt of the verdict."
                      maxLength: 40
                      type: "string"
                    verdict:
                      description: "The verdict, such as Unreachable."
                      maxLength: 63
                      type: "string"
                    voters:
                      description: "Observers whose votes count. Absent if there are\
                        \ none, or the verdict is unconfirmed."
                      items:
                        properties:
                          nodeName:
                            description: "Node of the observer: votes are counted\
                              \ by nodes."
                            maxLength: 253
                            type: "string"
                          phiMilli:
                            description: "Only written by version 0.1.0: the observer's\
                              \ suspicion level, in thousandths."
                            maximum: 300000.0
                            minimum: 0.0
                            type: "integer"
                          podUID:
                            description: "UID of the observer's pod."
                            maxLength: 63
                            type: "string"
                          zone:
                            description: "Zone of the observer's node, absent if it\
                              \ has none."
                            maxLength: 63
                            type: "string"
                        type: "object"
                      maxItems: 16
                      type: "array"
                    votes:
                      description: "Number of votes at the verdict."
                      maximum: 1000.0
                      minimum: 0.0
                      type: "integer"
                  required:
                  - "podUID"
                  type: "object"
                maxItems: 32
                type: "array"
                x-kubernetes-list-map-keys:
                - "podUID"
                x-kubernetes-list-type: "map"
              timeLost:
                description: "The time that failures have cost; absent until a burn,\
                  \ or the end of a hang."
                properties:
                  hangs:
                    description: "Reported hangs that have ended, and are part of\
                      \ no interruption."
                    properties:
                      count:
                        description: "Their number."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                      recent:
                        description: "The latest ten, newest first."
                        items:
                          properties:
                            seconds:
                              description: "Its duration."
                              maximum: 9.007199254740991E15
                              minimum: 0.0
                              type: "integer"
                            since:
                              description: "The job's last progress before it."
                              maxLength: 40
                              type: "string"
                          type: "object"
                        maxItems: 10
                        type: "array"
                      seconds:
                        description: "Their total duration."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                    type: "object"
                  interruptions:
                    description: "Number of interruptions that have ended."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  lastSeconds:
                    description: "Duration of the latest interruption that has ended."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  measuredInterruptions:
                    description: "Interruptions that were measured by the job's progress.\
                      \ If there are others, the sums are a lower limit."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  memberSeconds:
                    description: "The sum of each interruption's duration times its\
                      \ number of members."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  ongoing:
                    description: "The interruption that has not ended yet, if any."
                    properties:
                      awaitsProgress:
                        description: "True if progress of watched ranks or traffic\
                          \ ends it, or else 30 minutes in which the job may work\
                          \ unseen. If neither this nor awaitsStep is true, the next\
                          \ intact epoch ends it."
                        type: "boolean"
                      awaitsStep:
                        description: "True if the next step ends it."
                        type: "boolean"
                      epoch:
                        description: "The epoch whose burn began it."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                      members:
                        description: "Number of members at that burn."
                        maximum: 100000.0
                        minimum: 0.0
                        type: "integer"
                      since:
                        description: "When it began."
                        maxLength: 40
                        type: "string"
                    type: "object"
                  remainder:
                    description: "The rest of an interruption that ended with the\
                      \ last pod. It goes on only if the same job has new pods in\
                      \ ten minutes."
                    properties:
                      awaitsProgress:
                        description: "True if progress of watched ranks or traffic\
                          \ ends it, or else 30 minutes in which the job may work\
                          \ unseen. If neither this nor awaitsStep is true, the next\
                          \ intact epoch ends it."
                        type: "boolean"
                      awaitsStep:
                        description: "True if the next step ends it."
                        type: "boolean"
                      epoch:
                        description: "The epoch whose burn began it."
                        maximum: 9.007199254740991E15
                        minimum: 0.0
                        type: "integer"
                      members:
                        description: "Number of members at that burn."
                        maximum: 100000.0
                        minimum: 0.0
                        type: "integer"
                      since:
                        description: "When it began."
                        maxLength: 40
                        type: "string"
                    type: "object"
                  seconds:
                    description: "Total duration of the interruptions that have ended."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                type: "object"
              type:
                description: "What the pods are: ClusteredService, DistributedJob\
                  \ or ModelReplica. Absent until the group has had a pod."
                maxLength: 64
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
