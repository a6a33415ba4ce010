"""A real Kubernetes on one Linux machine: control plane on the host, nodes as network namespaces, and faults."""
