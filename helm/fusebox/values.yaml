# Values of the Fusebox chart. values.schema.json refuses keys that are not listed here.

# Operators: one leads, the others are ready to. 0 switches it off: agents still detect failures and notify their applications.
replicas: 2

# Whether replicas elect a leader, by a Lease in this namespace. Only a single replica can do without; an upgrade then stops it before it starts the new one.
leaderElection: true

# Whether a FlowSchema gives that Lease priority on an overloaded API server.
flowSchema:
  enabled: true

# Whether evictions leave one replica running.
podDisruptionBudget:
  enabled: false

# How the operator logs: plain text with key=value, or one JSON object in each line.
logFormat: plain

# Whether the operator may read nodes, and the Leases that their kubelets renew, in the whole cluster. Without it members are still
# notified, and agents still restart their pods under fate RestartContainers, but the operator repairs nothing.
nodeFacts:
  enabled: true

podActions:
  # Whether the operator may evict and delete pods, for FailureGroups in mode Enforce that ask for it: podAction Evict or Delete,
  # fate RestartPods, and on Kubernetes before 1.36 podAction Restart. Restarts in place need no such right.
  enabled: false

nodeActions:
  # Whether the operator may cordon, taint and mark nodes, for FailureGroups that ask for it.
  enabled: false
  # Namespaces whose FailureGroups may ask for that; empty means all. Who may edit FailureGroups there chooses what is done to a dead node.
  # Only namespaces named here may also act on a live node, because of spec.remediation.nodeConditions.
  namespaces: []
  # Definitions of the remediation templates in the operator's namespace that FailureGroups may ask for, such as
  # selfnoderemediationtemplates.self-node-remediation.medik8s.io: it then makes objects of them, and deletes these.
  templates: []
  # Whether it shares the Leases in the namespace medik8s-leases with other operators that repair nodes. Where that namespace
  # exists, no action is taken without; where it does not, the chart cannot be installed with it.
  sharedLeases: false

identity:
  # Whether agents get certificates from the operator, which asks the API server who they are, and talk in TLS to all that have one.
  # The operator then keeps its keys in the Secret fusebox-authorities, and lays out the ConfigMap of that name wherever there are groups.
  # There are none where it has no right in the whole cluster: with watchNamespaces and without nodeFacts.
  enabled: true
  # Of the names in the certificates.
  trustDomain: cluster.local

# Whether the operator takes plain text from agents whose pods cannot have a certificate, and believes who they say they are. Such pods have no
# token for the audience fusebox.dev, as with the first release's snippet, or call their agent with --insecure.
insecure: true

# Where the operator's image comes from. A digest wins over the tag; an empty tag means the chart's appVersion.
image:
  registry: ""
  repository: fusebox/operator
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

# The sidecar's image, used in the ConfigMap fusebox-sidecar.
agentImage:
  registry: ""
  repository: fusebox/agent
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

# The agent's container, in the same ConfigMap.
agent:
  # Where agents listen for each other. Another one where something else in the pod, or on the host's network, has 7946.
  peerPort: 7946
  # Whether its exit code may restart all containers of the pod in place. auto: where the API server is of Kubernetes 1.36 or later.
  # Say false while nodes are older than that: they take no pod with such a rule. The same if beta features are switched off.
  # For single pods or namespaces: the label fusebox.dev/restart-in-place=false.
  restartInPlace: auto
  # Whether the agent refuses requests of the application that lack the header Fusebox-Client. fusebox-run and the clients send it; a page or a
  # preview that the application is made to fetch does not. Clients of the first releases do not send it either.
  requireClientHeader: false
  # No CPU limit: a throttled agent cannot tell its own stall from a silent peer.
  resources:
    requests:
      cpu: 100m
      memory: 96Mi
    limits:
      memory: 128Mi
  # The CPU limit of an injected agent if all other containers of its pod have one. In a Guaranteed pod it is the agent's request too.
  cpuLimit: 250m

# Whether the ConfigMap's sidecar leaves out its user ID, as OpenShift demands. auto: where the API server is OpenShift's.
openShift: auto

# Whether pods with the label fusebox.dev/inject: "true", or in a namespace with it, are given the agent's container as they are created.
# auto: where the API server can do that by itself, from Kubernetes 1.36 on. on, off.
injection: auto

# Names of Secrets with registry credentials, for the operator and for injected pods: [{name: my-registry}]. Each namespace needs its own copy.
imagePullSecrets: []

# Namespaces whose FailureGroups are looked after; empty means all. Rights are given in these namespaces only.
watchNamespaces: []

crds:
  # Whether the chart brings the FailureGroup definition.
  enabled: true
  # Whether it, and with it every FailureGroup, stays when the release is uninstalled.
  keep: true

metrics:
  # Whether the Service offers the metrics port and the pod carries the usual scrape annotations.
  enabled: true
  # Whether the operator shows them only to who has a token with the right to GET /metrics, as the ClusterRole that comes with it gives.
  authorization: false

monitoring:
  # Objects of the Prometheus operator: scrapes of the operator and of the agents, and alerts (docs/operate/runbooks.md).
  serviceMonitor: false
  podMonitor: false
  rules: false
  # A dashboard for Grafana, in a ConfigMap that its sidecar finds; or import files/dashboard.json.
  dashboard: false

networkPolicy:
  # Lets in agents (7443) and, with metrics, scrapes (9090); nothing else.
  enabled: false

# The operator's heap and its limit of agents grow with limits.memory: 160 MiB and 5000 agents for each 384Mi.
resources:
  requests:
    cpu: 50m
    memory: 192Mi
  limits:
    memory: 384Mi

# The operator's PriorityClass. Choose one at least as high as that of your workloads, or their pods can preempt the operator.
priorityClassName: ""

# Where the operator's pods may run.
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}

# More objects to install with the release; strings in them are templates.
extraObjects: []
