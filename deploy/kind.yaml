# A cluster of kind for docs/start/quickstart.md. It has three workers, because two other nodes must confirm a frozen pod.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: fusebox
nodes:
- role: control-plane
- role: worker
- role: worker
- role: worker
