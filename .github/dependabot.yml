# Once a month, one pull request for each ecosystem. Kubernetes and its tools in testing/cluster are pinned by hand.
# docs/develop/releasing.md says why their libraries should follow an update of the plugin's.
version: 2
updates:
- package-ecosystem: maven
  directory: /
  schedule: {interval: monthly}
  groups:
    java: {patterns: ["*"]}
- package-ecosystem: gomod
  directory: /plugin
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
