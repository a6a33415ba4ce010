# Twenty set-ups whose authors believe that their jobs are protected. Each has a manifest NAME.yaml in this folder.
# The list was written before `kubectl fusebox check` could find any of them. Do not change it to fit the command.
#
# shows:     manifest, if the file alone shows the fault, or cluster
# container: the container that the author wants to protect
# cluster:   the state of the cluster in which the manifest is faulty
- name: labels-on-workload
  shows: manifest
  container: trainer
  wrong: Both labels stand on the JobSet, beside Kueue's, so no pod gets them.
- name: labels-on-job-template
  shows: manifest
  container: node
  wrong: Both labels stand on the runtime's template of a Job, one level above the pod template.
- name: labels-as-annotations
  shows: manifest
  container: trainer
  wrong: Both labels are written as annotations of the pod template.
- name: run-without-group
  shows: manifest
  container: trainer
  wrong: The template has only fusebox.dev/run, in a namespace without labels, so it gets no agent.
- name: wrong-domain
  shows: manifest
  container: trainer
  wrong: The keys begin with fusebox.io instead of fusebox.dev.
- name: capitalised-profile
  shows: manifest
  container: trainer
  wrong: The profile is written Training, so the commands wait for a group that never comes.
- name: no-command
  shows: manifest
  container: server
  wrong: The workers use their image's entry point, so only the leader's command is wrapped.
- name: network-daemon-first
  shows: manifest
  container: trainer
  wrong: The first container is a network daemon. It is wrapped instead of the trainer, which has the GPUs.
- name: host-network
  shows: manifest
  container: trainer
  wrong: With hostNetwork and the default dnsPolicy, the agent cannot find the operator.
- name: liveness-probe
  shows: manifest
  container: server
  wrong: The liveness probe kills the container while its command waits for a restart.
- name: script-hides-crash
  shows: manifest
  container: trainer
  wrong: The start script pipes torchrun into tee and ends with echo, so a crash counts as success.
- name: master-without-labels
  shows: manifest
  container: pytorch
  wrong: Only the workers of the PyTorchJob have the labels, so the group never gets all its members.
- name: no-retry-unattended
  shows: manifest
  container: trainer
  wrong: The JobSet allows no failed pod, so unattended neither restarts it nor replaces a pod.
- name: init-waits-for-master
  shows: manifest
  container: trainer
  wrong: An init container of the workers waits for the master's port, and the master's command waits for them.
- name: serving-in-order
  shows: manifest
  container: server
  wrong: The StatefulSet starts its pods in order, so serving cannot make a broken replica unready.
- name: unattended-without-grant
  shows: cluster
  container: trainer
  cluster: The namespace is not in the chart's unattended.namespaces.
  wrong: The job behaves as under training, and no lost pod is replaced.
- name: unknown-profile
  shows: cluster
  container: trainer
  cluster: The FailureGroupProfile patient exists only in another namespace.
  wrong: The commands wait for a group that never comes.
- name: namespace-without-injection
  shows: cluster
  container: trainer
  cluster: The job runs in a namespace that admission leaves out, such as that of the operator.
  wrong: The pods get neither the agent nor fusebox-run.
- name: labelled-after-start
  shows: cluster
  container: trainer
  cluster: The StatefulSet ran without Fusebox's labels before this manifest was applied.
  wrong: Under updateStrategy OnDelete the old pods stay, and they have no agent.
- name: service-hides-unready-pods
  shows: cluster
  container: server
  cluster: The headless Service shards exists, without publishNotReadyAddresses.
  wrong: Readiness would deadlock and is not applied, so a broken replica keeps getting requests.
