# The settings of kubectl fusebox inject --offline. Written by tools/generate: change the chart, not this file.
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
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: fusebox-0.7.0
data:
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
            cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: fusebox-state,fusebox-files
        spec:
          initContainers:
          - name: fusebox-agent
            image: fusebox/agent:0.7.0
            imagePullPolicy: Never
            restartPolicy: Always
            args:
            - --operator=fusebox-operator.fusebox-system.svc:7443
            - --state-dir=/var/lib/fusebox
            - --files-dir=/var/run/fusebox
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
            startupProbe:
              exec: {command: [/fusebox/bin/probe, "7118"]}
              periodSeconds: 1
              timeoutSeconds: 5
              failureThreshold: 60
            lifecycle:
              preStop:
                exec: {command: [/fusebox/bin/fusebox-run, --prestop]}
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
              runAsUser: 65532
              runAsGroup: 65532
            volumeMounts:
            - {name: fusebox-state, mountPath: /var/lib/fusebox}
            - {name: fusebox-files, mountPath: /var/run/fusebox}
            - {name: fusebox-state, subPath: none, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            - {name: fusebox-identity, mountPath: /var/run/secrets/fusebox.dev, readOnly: true}
          volumes:
          - name: fusebox-state
            emptyDir: {sizeLimit: 16Mi}
          - name: fusebox-files
            emptyDir: {sizeLimit: 16Mi}
          - name: fusebox-identity
            projected:
              sources:
              - serviceAccountToken: {audience: fusebox.dev, expirationSeconds: 3600, path: token}
              - configMap: {name: fusebox-authorities, optional: true}
