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
                description: "How members are watched. The defaults notice a dead\
                  \ member in about 0.6 s."
                properties:
                  application:
                    description: "How each agent looks at the application beside it.\
                      \ Without it only the lifeline tells that an application failed."
                    properties:
                      failureThreshold:
                        default: 3
                        description: "So many misses in a row are a failure of the\
                          \ application; counts from its first success. 1 to 100."
                        maximum: 100.0
                        minimum: 1.0
                        type: "integer"
                      grpc:
                        description: "The service grpc.health.v1.Health on 127.0.0.1;\
                          \ SERVING is well."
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
                        description: "A GET on 127.0.0.1; 200 to 399 is well."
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
                        description: "The time between two checks, or for progress\
                          \ between two words. 100 to 3600000 ms."
                        maximum: 3600000.0
                        minimum: 100.0
                        type: "integer"
                      progress:
                        description: "The application says itself that it gets on,\
                          \ by POST /v1/progress to its agent, at least once in periodMilliseconds;\
                          \ counts from its first word. Write it as progress: {}."
                        type: "object"
                      tcpSocket:
                        description: "A connection to 127.0.0.1; being accepted is\
                          \ well."
                        properties:
                          port:
                            description: "Port of the application. 1 to 65535."
                            maximum: 65535.0
                            minimum: 1.0
                            type: "integer"
                        required:
                        - "port"
                        type: "object"
                      timeoutMilliseconds:
                        default: 500
                        description: "An answer that takes longer is a miss; at most\
                          \ periodMilliseconds. Not used by progress. 10 to 60000\
                          \ ms."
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
                        description: "Burns the fuse this long after the last progress,\
                          \ if a member was reported and the group is not paused.\
                          \ Choose more than the job's longest pause. Without it,\
                          \ hangs are only reported. 1 to 86400 s."
                        maximum: 86400.0
                        minimum: 1.0
                        type: "integer"
                      reportAfterSeconds:
                        default: 2
                        description: "No shorter pause is reported. A member that\
                          \ has paused for longer before gets more time. 1 to 86400\
                          \ s."
                        maximum: 86400.0
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  heartbeatIntervalMilliseconds:
                    default: 200
                    description: "A member sends each of its observers a heartbeat\
                      \ in this interval. 50 to 10000 ms."
                    maximum: 10000.0
                    minimum: 50.0
                    type: "integer"
                  indirectProbes:
                    default: 3
                    description: "So many helpers probe a suspected member for an\
                      \ observer that cannot reach it. 0 to 10."
                    maximum: 10.0
                    minimum: 0.0
                    type: "integer"
                  observersPerMember:
                    default: 5
                    description: "So many members, on other nodes where there are\
                      \ any, watch each member. 1 to 16."
                    maximum: 16.0
                    minimum: 1.0
                    type: "integer"
                  onLinkFailure:
                    default: "Tolerate"
                    description: "Whether a link that some observers see broken and\
                      \ others do not burns the fuse."
                    enum:
                    - "Burn"
                    - "Tolerate"
                    type: "string"
                  phiThresholdMilli:
                    default: 8000
                    description: "Level of suspicion, in thousandths, from which an\
                      \ observer probes: 8000 is a silence that a healthy member shows\
                      \ once in 10^8 intervals. 1000 to 300000."
                    maximum: 300000.0
                    minimum: 1000.0
                    type: "integer"
                  startupGraceSeconds:
                    default: 30
                    description: "A member that joins may take so long to its first\
                      \ answer before it is reported missing. 1 to 3600 s."
                    maximum: 3600.0
                    minimum: 1.0
                    type: "integer"
                  suspicionTimeoutMilliseconds:
                    default: 250
                    description: "For how long enough observers must miss a member\
                      \ at the same time until it counts as failed; at least one heartbeat\
                      \ interval. 50 to 60000 ms."
                    maximum: 60000.0
                    minimum: 50.0
                    type: "integer"
                  timeoutMilliseconds:
                    default: 1000
                    description: "Of the detectors Ping and HeartbeatDeadline: how\
                      \ long to wait for a reply or a heartbeat; for HeartbeatDeadline\
                      \ at least one heartbeat interval. 10 to 60000 ms."
                    maximum: 60000.0
                    minimum: 10.0
                    type: "integer"
                  unresponsiveTimeoutMilliseconds:
                    default: 2000
                    description: "How long a member's process may say nothing while\
                      \ its host still takes connections: on a full node it waits\
                      \ for a processor. A frozen process is noticed that much later.\
                      \ 0 to 60000 ms."
                    maximum: 60000.0
                    minimum: 0.0
                    type: "integer"
                type: "object"
                x-kubernetes-validations:
                - message: "suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds,\
                    \ for a suspected member needs one interval to answer: raise it,\
                    \ or shorten the interval"
                  rule: "self.suspicionTimeoutMilliseconds >= self.heartbeatIntervalMilliseconds"
                - message: "timeoutMilliseconds must be at least heartbeatIntervalMilliseconds,\
                    \ for between two heartbeats every member is silent: raise it,\
                    \ or shorten the interval"
                  rule: "self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds\
                    \ >= self.heartbeatIntervalMilliseconds"
              fate:
                default: "Notify"
                description: "What a failure of one member does to the others: None\
                  \ watches and shows; Notify tells every application; RestartContainers\
                  \ also lets every survivor's agent restart its own pod's containers\
                  \ in place; RestartPods also lets the operator evict every survivor's\
                  \ pod, one after the other and as far as PodDisruptionBudgets allow,\
                  \ before the next epoch begins: a burn costs one of maxActions however\
                  \ many pods it replaces, and is as Notify once nothing has moved\
                  \ for 90 s. Restarts need remediation.mode Enforce, no pauseRequests,\
                  \ and a budget in maxActions; without them they are Notify. A restart\
                  \ in place runs init containers again, and under restartPolicy OnFailure\
                  \ counts against a Job's backoffLimit once per container."
                enum:
                - "None"
                - "Notify"
                - "RestartContainers"
                - "RestartPods"
                type: "string"
              minMembers:
                default: 2
                description: "The group forms, and re-forms after a burn, once so\
                  \ many members are ready. Above 2 so many are also enough for condition\
                  \ Ready, which otherwise wants every selected pod. 2 to 1000."
                maximum: 1000.0
                minimum: 2.0
                type: "integer"
              onLeave:
                default: "Continue"
                description: "Whether a planned leave of a member (drain, scale-down,\
                  \ deletion) burns the fuse."
                enum:
                - "Burn"
                - "Continue"
                type: "string"
              reform:
                default: "Automatic"
                description: "After a burn: Automatic begins the next epoch once minMembers\
                  \ are ready; Manual waits for the annotation fusebox.dev/resume\
                  \ to be given a new value."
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
                description: "What the operator may do about failures. The defaults\
                  \ touch nothing."
                properties:
                  actOnPeersOnly:
                    default: false
                    description: "Whether three quarters of the observers, on at least\
                      \ two other nodes and for 30 s, are enough for podAction while\
                      \ Kubernetes still sees the pod healthy."
                    type: "boolean"
                  healthyDelaySeconds:
                    default: 30
                    description: "A node must be well for so long before the operator\
                      \ undoes its own cordon or taint. 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  maxActions:
                    default: 5
                    description: "At most so many actions in windowSeconds; then the\
                      \ group is Stalled until the annotation fusebox.dev/resume is\
                      \ given a new value. Each agent also counts its own restarts\
                      \ against it. 0 to 1000."
                    maximum: 1000.0
                    minimum: 0.0
                    type: "integer"
                  maxUnhealthy:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "25%"
                    description: "With more unhealthy members than this, counting\
                      \ those of one node as one unless every node has some, the operator\
                      \ distrusts its own view and does nothing. A number from 1 to\
                      \ 1000, or 1% to 100% of the members, rounded down and at least\
                      \ 1."
                    maxLength: 4
                    maximum: 1000.0
                    minimum: 1.0
                    pattern: "^(100|[1-9][0-9]?)%$"
                    x-kubernetes-int-or-string: true
                  minIntervalSeconds:
                    default: 60
                    description: "The least time between two actions of this group.\
                      \ 0 to 86400 s."
                    maximum: 86400.0
                    minimum: 0.0
                    type: "integer"
                  mode:
                    default: "Observe"
                    description: "How far the operator goes: Observe watches and reports;\
                      \ DryRun also says what it would do, and writes nothing to pods\
                      \ and nodes; Enforce acts."
                    enum:
                    - "DryRun"
                    - "Enforce"
                    - "Observe"
                    type: "string"
                  nodeAction:
                    default: "None"
                    description: "What may be done to a failed node: None; Cordon;\
                      \ Taint; RemediationTemplate creates an object from remediationTemplate,\
                      \ for a fencing operator. Needs the chart's nodeActions.enabled."
                    enum:
                    - "Cordon"
                    - "None"
                    - "RemediationTemplate"
                    - "Taint"
                    type: "string"
                  nodeConditions:
                    description: "Node conditions by which other tools report a fault,\
                      \ such as GpuXidError or KernelDeadlock. When a member fails\
                      \ on a node that has one, podAction Restart evicts it, and nodeAction\
                      \ applies even to a Ready node if the chart's nodeActions.namespaces\
                      \ names this namespace. At most 16."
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
                    description: "Before anything is done to a failed pod its kubelet\
                      \ has this long to mend it, counted anew from each start of\
                      \ its containers. Until the third restart, nothing is done while\
                      \ the kubelet waits to restart a container. 0 to 3600 s."
                    maximum: 3600.0
                    minimum: 0.0
                    type: "integer"
                  pauseRequests:
                    default: []
                    description: "Reasons to pause, such as an upgrade under way;\
                      \ while there is any, no action begins. At most 16 different\
                      \ ones."
                    items:
                      maxLength: 256
                      minLength: 1
                      type: "string"
                    maxItems: 16
                    type: "array"
                    x-kubernetes-list-type: "set"
                  podAction:
                    default: "Restart"
                    description: "What may be done to a failed pod: None; Restart\
                      \ lets its own agent restart its containers in place, and means\
                      \ Evict if the agent does not answer, its container has no rule\
                      \ for that, or the node has one of nodeConditions; Evict respects\
                      \ PodDisruptionBudgets; Delete does not. A restart in place\
                      \ runs init containers again, and under restartPolicy OnFailure\
                      \ counts against a Job's backoffLimit once per container."
                    enum:
                    - "Delete"
                    - "Evict"
                    - "None"
                    - "Restart"
                    type: "string"
                  remediationTemplate:
                    description: "The template for nodeAction RemediationTemplate;\
                      \ for no other."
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
                  restartDelayMilliseconds:
                    default: 0
                    description: "Of fate RestartContainers: the time between telling\
                      \ the application and the restart, in which it can flush; at\
                      \ least 5 s where members may finish, as in a Job. 0 to 600000\
                      \ ms."
                    maximum: 600000.0
                    minimum: 0.0
                    type: "integer"
                  stormCooldownSeconds:
                    default: 60
                    description: "For so long after a storm of failures no action\
                      \ begins. 0 to 86400 s."
                    maximum: 86400.0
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
                  \ may be in several groups. Cannot be changed."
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
                  rule: "self == oldSelf"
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
                \ of at least 2, for one observer cannot testify against a node: raise\
                \ it, or set nodeAction to None"
              rule: "self.remediation.nodeAction == 'None' || self.detection.observersPerMember\
                \ >= 2"
          status:
            description: "What the operator knows. Written only when it changes."
            properties:
              conditions:
                description: "Conditions that people and tools wait for; reasons are\
                  \ listed in docs/reference/status.md."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed, RFC 3339."
                      maxLength: 40
                      type: "string"
                    message:
                      description: "Why, for people."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that this is about."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    reason:
                      description: "Why: one CamelCase word, listed in docs/reference/status.md."
                      maxLength: 64
                      type: "string"
                    status:
                      description: "Whether it holds: True, False or Unknown."
                      maxLength: 7
                      type: "string"
                    type:
                      description: "Which aspect of the group."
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
                description: "The current life of the fuse, from 1. A burnt epoch\
                  \ never comes back."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              fuse:
                description: "State of the fuse in this epoch."
                enum:
                - "Burnt"
                - "Forming"
                - "Intact"
                type: "string"
              hang:
                description: "Present while the condition ApplicationProgressing is\
                  \ False."
                properties:
                  errorLines:
                    description: "The last lines of the first pod's standard error,\
                      \ from fusebox-run."
                    maxLength: 1024
                    type: "string"
                  output:
                    description: "The beginning of the output of fusebox-run's --on-hang\
                      \ command in that pod."
                    maxLength: 2048
                    type: "string"
                  pods:
                    description: "Names of the pods that the others wait for. At most\
                      \ 8."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 8
                    type: "array"
                type: "object"
              incidents:
                description: "The newest burns and their causes: the answer to why.\
                  \ At most 10, newest first."
                items:
                  properties:
                    action:
                      description: "What was done about it, or None; of the newest\
                        \ burn only."
                      maxLength: 63
                      type: "string"
                    at:
                      description: "When the operator heard of it."
                      maxLength: 40
                      type: "string"
                    cause:
                      description: "Why the fuse burnt."
                      maxLength: 320
                      type: "string"
                    detectionMilliseconds:
                      description: "Median over members from their first suspicion\
                        \ to telling their application, in ms; of the newest burn\
                        \ only, and absent if nobody suspected anybody."
                      maximum: 2.147483647E9
                      minimum: 0.0
                      type: "integer"
                    epoch:
                      description: "The epoch that burnt."
                      maximum: 9.007199254740991E15
                      minimum: 1.0
                      type: "integer"
                    firstError:
                      description: "If a command under fusebox-run failed: the error\
                        \ of the pod that failed first."
                      properties:
                        errorLines:
                          description: "The last lines of the command's standard error."
                          maxLength: 1024
                          type: "string"
                        exitCode:
                          description: "The command's exit code; absent if the fuse\
                            \ burnt before the command had ended."
                          maximum: 255.0
                          minimum: 1.0
                          type: "integer"
                        givenUp:
                          description: "True if that is as many as fusebox-run's --give-up-after\
                            \ allows."
                          type: "boolean"
                        pod:
                          description: "Name of the pod."
                          maxLength: 253
                          type: "string"
                        repeats:
                          description: "How many first errors in a row had this exit\
                            \ code and step."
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
                    id:
                      description: "Epoch and number of the incident."
                      maxLength: 63
                      type: "string"
                    message:
                      description: "The whole of it in a sentence: why it burnt, how\
                        \ many members were told and how fast, and what was done or\
                        \ which rule forbade it."
                      maxLength: 640
                      type: "string"
                    notifiedMembers:
                      description: "Members that told their application; of the newest\
                        \ burn only."
                      maximum: 1000.0
                      minimum: 0.0
                      type: "integer"
                    origin:
                      description: "Of statuses stored by version 0.1.0: the member\
                        \ that burnt it first."
                      maxLength: 253
                      type: "string"
                    podUIDs:
                      description: "UIDs of the pods that the cause is about. At most\
                        \ 32; of the newest burn only."
                      items:
                        maxLength: 63
                        type: "string"
                      maxItems: 32
                      type: "array"
                    replacingPods:
                      description: "True while the surviving pods are being replaced\
                        \ under fate RestartPods, so that a new leader goes on with\
                        \ it."
                      type: "boolean"
                    result:
                      description: "How the action ended, or the reason of the first\
                        \ rule that forbade one; one CamelCase word, of the newest\
                        \ burn only."
                      maxLength: 63
                      type: "string"
                    rules:
                      description: "Of statuses stored by version 0.1.0: what each\
                        \ rule said about acting. The operator's log has it."
                      items:
                        properties:
                          holds:
                            description: "Whether it allowed an action."
                            type: "boolean"
                          reason:
                            description: "Why, one CamelCase word; listed in docs/reference/status.md."
                            maxLength: 64
                            type: "string"
                          rule:
                            description: "Name of the rule."
                            maxLength: 63
                            type: "string"
                        type: "object"
                      maxItems: 32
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
                description: "The action being carried out, written before it begins;\
                  \ absent if there is none."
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
                description: "The newest action that was carried out or given up;\
                  \ absent before the first."
                properties:
                  action:
                    description: "Restart, Evict, Delete, Cordon, Taint, RemediationTemplate\
                      \ or Uncordon."
                    maxLength: 63
                    type: "string"
                  at:
                    description: "When it ended, RFC 3339."
                    maxLength: 40
                    type: "string"
                  podUID:
                    description: "UID of the pod whose case it was about."
                    maxLength: 63
                    type: "string"
                  result:
                    description: "How it ended, one CamelCase word."
                    maxLength: 63
                    type: "string"
                type: "object"
              leaderEpoch:
                description: "Raised by each new leader of the operator before its\
                  \ first action, so that a deposed leader's write conflicts."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              members:
                description: "How many members there are, by state."
                properties:
                  healthy:
                    description: "Members in the group that nobody suspects."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  reporting:
                    description: "Members whose agents are connected to the operator."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  selected:
                    description: "Pods that the selector matches and that are not\
                      \ ending."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                  suspected:
                    description: "Members under suspicion or with a verdict."
                    maximum: 100000.0
                    minimum: 0.0
                    type: "integer"
                type: "object"
              observedGeneration:
                description: "The generation of the spec that this status is about."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              repairs:
                description: "The repairs that count against maxActions and minIntervalSeconds."
                properties:
                  actions:
                    description: "The repairs, newest first. All evictions after one\
                      \ burn under fate RestartPods are one."
                    items:
                      properties:
                        action:
                          description: "A value of podAction or nodeAction; empty\
                            \ for a repair by an earlier release."
                          maxLength: 63
                          type: "string"
                        at:
                          description: "When the repair began."
                          maxLength: 40
                          type: "string"
                        id:
                          description: "The same for every attempt at this repair."
                          maxLength: 63
                          type: "string"
                        uid:
                          description: "UID of the pod or node; empty for a repair\
                            \ by an earlier release."
                          maxLength: 63
                          type: "string"
                      type: "object"
                    maxItems: 1000
                    type: "array"
                  exhausted:
                    description: "Whether maxActions was reached; it lasts until that\
                      \ annotation has a new value."
                    type: "boolean"
                  resumeHash:
                    description: "Hash of the annotation fusebox.dev/resume under\
                      \ which these repairs count."
                    maxLength: 16
                    type: "string"
                type: "object"
              step:
                description: "The lowest step that the members' applications report.\
                  \ Updated every 30 s."
                maximum: 9.007199254740991E15
                minimum: 0.0
                type: "integer"
              suspects:
                description: "Members under suspicion or with a verdict. At most 32."
                items:
                  properties:
                    action:
                      description: "What settings and evidence call for: the name\
                        \ of an action, or None."
                      maxLength: 63
                      type: "string"
                    blockedBy:
                      description: "Reason of the first rule that does not allow the\
                        \ action; absent if all do."
                      maxLength: 64
                      type: "string"
                    channels:
                      description: "Of statuses stored by version 0.1.0: what the\
                        \ channels beside the observers say of it."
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
                      description: "The epoch in which the verdict fell."
                      maximum: 9.007199254740991E15
                      minimum: 0.0
                      type: "integer"
                    nodeName:
                      description: "Node of the pod."
                      maxLength: 253
                      type: "string"
                    observers:
                      description: "Observers of the member at the verdict."
                      maximum: 1000.0
                      minimum: 0.0
                      type: "integer"
                    phiMilliAtVerdict:
                      description: "Highest level of suspicion among reporters at\
                        \ the verdict, in thousandths."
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
                      description: "When the operator heard of it."
                      maxLength: 40
                      type: "string"
                    verdict:
                      description: "The verdict, or Suspected while there is none."
                      maxLength: 63
                      type: "string"
                    voters:
                      description: "Observers whose votes count against the member,\
                        \ as they stood when its epoch ended. An operator that begins\
                        \ to lead goes on with the case on their grounds; absent where\
                        \ nothing may be done on them."
                      items:
                        properties:
                          nodeName:
                            description: "Node of the observer: votes are counted\
                              \ by nodes."
                            maxLength: 253
                            type: "string"
                          phiMilli:
                            description: "Of statuses stored by version 0.1.0: the\
                              \ observer's level of suspicion, in thousandths."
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
                      description: "Votes by distinct observers at the verdict."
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
                description: "The time that failures have cost; absent before the\
                  \ first burn."
                properties:
                  interruptions:
                    description: "Number of interruptions that have ended."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  lastSeconds:
                    description: "Duration of the latest one."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  memberSeconds:
                    description: "The sum of each one's duration times its number\
                      \ of members."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                  ongoing:
                    description: "The interruption that has not ended yet, if any."
                    properties:
                      awaitsStep:
                        description: "True if the next step ends it; otherwise the\
                          \ next intact epoch does."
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
                    description: "Their total duration."
                    maximum: 9.007199254740991E15
                    minimum: 0.0
                    type: "integer"
                type: "object"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
