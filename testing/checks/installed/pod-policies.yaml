# The rules of a strict cluster, for test_injection.py.
# Demands a CPU limit of every container, in pods with a deadline.
apiVersion: v1
kind: ResourceQuota
metadata: {name: cpu}
spec: {hard: {limits.cpu: "100"}, scopes: [Terminating]}
---
# Stands in for OpenShift's restricted-v2.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: user-range}
spec:
  matchConstraints:
    objectSelector: {matchLabels: {scc: restricted-v2}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations:
  - expression: >-
      (object.spec.containers + object.spec.?initContainers.orValue([])).all(c, c.?securityContext.?runAsUser.orValue(1000680000) >= 1000680000)
    message: runAsUser must be in the ranges
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: user-range}
spec: {policyName: user-range, validationActions: [Deny]}
