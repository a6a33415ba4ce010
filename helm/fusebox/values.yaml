# Values of the Fusebox chart. values.schema.json refuses keys that are not listed here.

# Replicas of the operator: one leads, the others stand by. 0 switches the operator off: running groups still detect a
# failure and notify their applications.
replicas: 2

# Whether replicas elect a leader, by a Lease in this namespace. It can be false only with at most one replica. An
# upgrade then stops the old pod before it starts the new one.
leaderElection: true

# Whether a FlowSchema gives that Lease priority on an overloaded API server. With watchNamespaces it needs nodeFacts.
flowSchema:
  enabled: true

# Whether a PodDisruptionBudget lets evictions take only one replica at a time.
podDisruptionBudget:
  enabled: false

# How the operator logs: plain (text with key=value) or json (one object in each line).
logFormat: plain

# Whether the operator may read nodes, and the Leases that their kubelets renew, in the whole cluster. Without it
# members are still notified, and agents still restart their pods under fate RestartContainers, but the operator repairs
# nothing.
nodeFacts:
  enabled: true

groupsByLabel:
  # Whether the label fusebox.dev/group, on a pod template or a namespace, can give a workload the agent and a
  # FailureGroup. The operator may then create and delete FailureGroups, and read profiles, workloads, Services and
  # namespaces. Before you switch it off, read docs/reference/profiles.md.
  enabled: true

unattended:
  # The namespaces in which the profile unattended takes effect; elsewhere it behaves as training. For their groups with
  # remediation.replace, the operator may evict and delete pods, and taint nodes. Other groups' rights stay the same.
  # A job can make a healthy node look bad, so list only namespaces that you trust. They must be watched, and
  # without podActions.enabled they must exist.
  namespaces: []

podActions:
  # Whether the operator may take failed pods out of their Services, and evict and delete pods, for any FailureGroup in
  # mode Enforce that asks for it. podAction Restart needs this for a pod with init containers other than sidecars, and
  # where it falls back to an eviction. A ValidatingAdmissionPolicy then limits the operator's changes to a pod's
  # status.
  enabled: false

nodeActions:
  # Whether the operator may cordon, taint and mark nodes, for FailureGroups that ask for it.
  enabled: false
  # The namespaces whose FailureGroups may ask for that; enabled needs at least one. List only those that you trust,
  # because they may also act on a live node, by nodeConditions or replace. "*" lets all watched namespaces act on
  # dead nodes, and none on live ones.
  namespaces: []
  # Resources of the remediation templates that FailureGroups may name, such as
  # selfnoderemediationtemplates.self-node-remediation.medik8s.io. The operator may then read these templates in its own
  # namespace, and create and delete remediation objects there.
  templates: []
  # Whether the operator shares the Leases in the namespace medik8s-leases with other operators that repair nodes. If
  # that namespace exists, set true, or most repairs wait. If it does not, leave false, or the installation fails.
  sharedLeases: false
  # Whether a bad or slow node can become the scheduler's last choice, by a PreferNoSchedule taint that steers the pods
  # of all tenants. It applies to unattended.namespaces too. With false, the operator removes these taints, and
  # still records failures and closes bad nodes for a time.
  avoidBadNodes: true

identity:
  # Whether agents get certificates from the operator, which verifies their tokens and accepts only TLS. The operator
  # then keeps its keys in the Secret fusebox-authorities, and writes a ConfigMap of that name to each namespace with
  # groups. With false, or with watchNamespaces and without nodeFacts, agents connect in plain text.
  enabled: true
  # The domain of the SPIFFE IDs in the certificates.
  trustDomain: cluster.local

# The operator's image.
image:
  # A host, with a path if your registry needs one: registry.example/team.
  registry: ""
  repository: fusebox/operator
  # Empty means the chart's appVersion. Quote a tag that has a point or a leading zero.
  tag: ""
  # A digest takes precedence over the tag.
  digest: ""
  # Empty means IfNotPresent once registry, repository or digest is changed, and Never until then. A node would look the
  # default name up on Docker Hub, where this project publishes nothing. With Never, load the image into every node.
  pullPolicy: ""

# The sidecar's image, for injected pods and for the snippet in the ConfigMap RELEASE-sidecar. The keys are those of
# image. Pods under fusebox-run --warm start at the same time as their agent only if tag names the chart's appVersion,
# or both tag and digest are empty.
agentImage:
  registry: ""
  repository: fusebox/agent
  tag: ""
  digest: ""
  pullPolicy: ""

# The agent's container, in injected pods and in the snippet.
agent:
  # Where agents listen for each other; fusebox-run can take the next port. Change it if another program in the pod, or
  # on the host's network, uses either.
  peerPort: 7946
  # Whether the agent's exit code may restart all containers of the pod in place. auto means from Kubernetes 1.36 on.
  # Set false while nodes are older than that, or if beta features are off: such nodes accept no pod with this rule. To
  # have injection omit it for one pod or namespace, use the label fusebox.dev/restart-in-place=false.
  restartInPlace: auto
  # No CPU limit: a throttled agent cannot tell its own stall from a silent peer.
  resources:
    requests:
      cpu: 100m
      memory: 96Mi
    limits:
      memory: 128Mi
  # An injected agent's CPU limit if all other containers have one, and the pod has no spec.resources. In a Guaranteed
  # pod it is the request too, unless those in resources are equal. In others, a limit or higher request there wins.
  cpuLimit: 250m

# Whether the ConfigMap's sidecar leaves out its user ID, as OpenShift requires. auto detects OpenShift.
openShift: auto

# Whether admission can add the agent to new pods by the labels fusebox.dev/inject and fusebox.dev/group: on, off or
# auto. auto needs Kubernetes 1.36 and cluster-wide rights. With 1.34 or 1.35, on needs the feature gate
# MutatingAdmissionPolicy and its beta API. fusebox.dev/inject=false, on the pod or its namespace, keeps the agent out.
injection: auto

# Names of Secrets with registry credentials, for the operator and for injected pods: [{name: my-registry}]. Each
# namespace needs its own copy.
imagePullSecrets: []

# Namespaces whose FailureGroups the operator manages; empty means all. Rights over pods hold only there.
watchNamespaces: []

crds:
  # Whether the chart installs the CustomResourceDefinitions of FailureGroup and FailureGroupProfile.
  enabled: true
  # Whether the definitions and all their objects stay when the release is uninstalled.
  keep: true

metrics:
  # Whether scrapers can read the operator's metrics, on the Service's port 9090.
  enabled: true
  # Whether they need HTTPS, and a token that may GET /metrics: bind the chart's ClusterRole ...-metrics-reader to their
  # account. With false, any pod can read the names of all tenants' namespaces and groups over HTTP.
  authorization: true

monitoring:
  # Objects of the Prometheus operator: scrapes of the operator and of the agents, and alerts
  # (docs/operate/runbooks.md).
  serviceMonitor: false
  podMonitor: false
  rules: false
  # A dashboard for Grafana, in a ConfigMap that Grafana's sidecar finds. You can also import files/dashboard.json.
  dashboard: false

networkPolicy:
  # Whether a NetworkPolicy closes the operator's ports, except 7443 and, with metrics, 9090.
  enabled: false

# From 384Mi to 48Gi, the operator's heap and limit of agents grow with limits.memory: 160 MiB and 5000 for each 384Mi.
resources:
  requests:
    # On a busy node the operator gets only this share of a core. With much less it answers agents too late.
    cpu: 250m
    memory: 192Mi
  limits:
    memory: 384Mi

# The operator's PriorityClass. Choose one at least as high as that of your workloads, or their pods can preempt the
# operator.
priorityClassName: ""

# Where the operator's pods may run.
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}

# More objects to install with the release; strings in them are templates.
extraObjects: []
