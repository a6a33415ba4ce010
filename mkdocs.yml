# The manual as a site. tools/site/build writes it to target/site.
site_name: Fusebox
site_description: Fusebox finds the failed pod of a distributed job, notifies the others, and restarts their programs together.
site_dir: target/site
strict: true

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks:
- tools/site/repository_links.py
not_in_nav: /repository/

extra_css: [site.css]

theme:
  name: material
  # The site loads nothing from other hosts.
  font: false
  favicon: images/logo.svg
  logo: images/logo.svg
  features: [content.code.copy, navigation.footer, navigation.tabs, navigation.sections, search.highlight, toc.integrate]
  palette:
  - media: "(prefers-color-scheme: light)"
    scheme: default
    primary: black
    toggle: {icon: material/weather-night, name: Switch to dark colours}
  - media: "(prefers-color-scheme: dark)"
    scheme: slate
    primary: black
    toggle: {icon: material/weather-sunny, name: Switch to light colours}

markdown_extensions:
- pymdownx.highlight
- pymdownx.superfences
- sane_lists
- toc:
    permalink: true
    # The same anchors as on GitHub.
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
- Start:
  - Home: README.md
  - start/quickstart.md
  - start/overview.md
  - start/install.md
  - start/tutorial.md
  - start/promises.md
  - start/what-if.md
  - start/limits.md
  - start/comparison.md
- Types of group:
  - workloads/service.md
  - guides/unattended.md
  - workloads/leaderworkerset.md
- Workloads:
  - workloads/README.md
  - workloads/job.md
  - workloads/jobset.md
  - workloads/kubeflow.md
  - workloads/kueue.md
  - workloads/outside-kubernetes.md
  - workloads/frameworks.md
- Guides:
  - guides/training.md
  - guides/check.md
  - guides/hangs.md
  - guides/slow-jobs.md
  - guides/drains.md
  - reference/other-ways.md
  - guides/dashboard.md
  - guides/add-fusebox.md
  - guides/application-checks.md
  - guides/repairs.md
  - guides/tuning.md
- Operate:
  - operate/stop.md
  - operate/monitoring.md
  - operate/runbooks.md
  - operate/upgrade.md
  - operate/sizing.md
  - operate/tenants.md
  - operate/registries.md
- Concepts:
  - concepts/lifecycle.md
  - concepts/protocol.md
  - concepts/restarts.md
  - concepts/identity.md
  - repository/SECURITY.md
  - concepts/performance.md
  - concepts/glossary.md
- Reference:
  - Kubernetes:
    - reference/failuregroup.md
    - reference/profiles.md
    - reference/recovery.md
    - reference/stepping-aside.md
    - reference/status.md
    - reference/incidents.md
    - reference/judgement.md
    - reference/kubectl.md
    - reference/values.md
  - Applications:
    - reference/run.md
    - reference/warm.md
    - reference/clients.md
    - reference/agent-api.md
    - reference/view.md
    - reference/agent.md
  - Releases:
    - reference/public.md
    - repository/CHANGELOG.md
- Develop:
  - develop/README.md
  - repository/ARCHITECTURE.md
  - repository/CONTRIBUTING.md
  - develop/releasing.md
  - Design:
    - develop/protocol.md
    - develop/who-watches-whom.md
    - develop/hang-detection.md
    - develop/pace.md
    - develop/agent.md
    - repository/operator/DESIGN.md
    - develop/acting.md
    - develop/fence.md
  - Heuristics:
    - develop/recovery.md
    - develop/repair-rules.md
    - develop/incidents.md
    - develop/status.md
    - develop/labels.md
    - develop/stepping-aside.md
    - develop/supervisor.md
  - Tests:
    - develop/own-faults.md
    - develop/simulator.md
    - develop/fuse-model.md
    - develop/fuzzing.md
    - develop/security-tests.md
    - develop/detectors.md
