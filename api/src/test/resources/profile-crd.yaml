# The parts of the FailureGroupProfile's definition that are its own. ProfileCrdTest adds the settings of a FailureGroup.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: failuregroupprofiles.fusebox.dev
spec:
  group: fusebox.dev
  names:
    kind: FailureGroupProfile
    plural: failuregroupprofiles
    singular: failuregroupprofile
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Mode, type: string, jsonPath: .spec.remediation.mode}
    - {name: Readiness, type: boolean, jsonPath: .spec.readiness}
    - {name: Extends, type: string, jsonPath: .spec.extends}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        x-kubernetes-validations:
        - rule: "!(self.metadata.name in ['training', 'serving'])"
          message: "the profiles training and serving are built in: choose another name"
        - rule: size(self.metadata.name) <= 63
          message: "the name must fit into the label fusebox.dev/group: use at most 63 characters"
        properties:
          spec:
            type: object
            description: The settings of the FailureGroups for pods whose label fusebox.dev/group names this profile.
            x-kubernetes-validations:
            - rule: "!has(self.size) || has(self.groupBy)"
              message: "size is used only with groupBy, because a known workload has its own: remove it, or add groupBy"
            # Release 0.3.0 has stored a default for each of these fields.
            - rule: >-
                !has(self.extends) || has(oldSelf.extends) || !(has(self.readiness) &&
                has(self.detection.suspicionTimeoutMilliseconds) && has(self.detection.unresponsiveTimeoutMilliseconds) &&
                has(self.remediation.mode) && has(self.remediation.podAction) && has(self.remediation.nodeAction) &&
                has(self.remediation.maxActions) && has(self.remediation.minIntervalSeconds))
              message: >-
                this profile was stored with all its defaults, which would override what it inherits: add extends with
                kubectl replace, or delete the profile and create it again
            properties:
              extends:
                type: string
                description: The built-in profile that gives each field which this one leaves out.
                enum: [training, serving, unattended]
              groupBy:
                type: array
                description: >-
                  Label keys. Pods that have all of them, with the same values, form one group. Other pods are grouped
                  by their controller. 1 to 8.
                minItems: 1
                maxItems: 8
                x-kubernetes-list-type: set
                items:
                  type: string
                  maxLength: 317
                  pattern: ^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$
              size:
                type: integer
                description: >-
                  Number of pods in a group that groupBy forms, unless they have the annotation fusebox.dev/size.
                  2 to 1000.
                minimum: 2
                maximum: 1000
              readiness:
                type: boolean
                description: Whether a pod is ready only while its group is intact at full size, as under serving.
              keepAfterEndSeconds:
                type: integer
                description: >-
                  How long a group that has incidents is kept after its workload has gone. With 0, it goes with its
                  workload. If absent, it is 259200 (three days) under unattended, and otherwise 0. At most 2592000.
                minimum: 0
                maximum: 2592000
