# Once a month, one pull request for each ecosystem. Kubernetes and its tools in testing/cluster are pinned by hand,
# and the plugin follows their versions.
version: 2
updates:
- package-ecosystem: maven
  directory: /
  schedule: {interval: monthly}
  groups:
    java: {patterns: ["*"]}
- package-ecosystem: gomod
  directory: /run
  schedule: {interval: monthly}
  groups:
    go: {patterns: ["*"]}
- package-ecosystem: pip
  directories: [/client/python, /testing]
  schedule: {interval: monthly}
  groups:
    python: {patterns: ["*"]}
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  groups:
    actions: {patterns: ["*"]}
