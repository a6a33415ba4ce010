apiVersion: v2
name: fusebox
description: Group failure notification. When one pod fails, its peers are notified.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.33.0-0"
keywords: [failure detection, gang, operator, sidecar]
annotations:
  artifacthub.io/license: Apache-2.0
