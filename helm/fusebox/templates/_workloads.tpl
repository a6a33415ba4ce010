{{/* The resource rules for the workloads whose controllers give a pod no rank. The argument lists the operations. */}}
{{- define "fusebox.workloadRules" -}}
{{- $operations := . }}
{{- range $group, $resources := dict
  "apps" "statefulsets, deployments, daemonsets, replicasets"
  "batch" "jobs, cronjobs"
  "batch.volcano.sh" "jobs"
  "jobset.x-k8s.io" "jobsets"
  "leaderworkerset.x-k8s.io" "leaderworkersets" }}
- apiGroups: [{{ $group }}]
  apiVersions: ["*"]
  operations: [{{ $operations }}]
  resources: [{{ $resources }}]
{{- end }}
{{- end }}

{{/* A CEL expression for the pod templates of the workload whose spec is variables.spec. */}}
{{- define "fusebox.podTemplates" -}}
request.kind.kind == 'CronJob' ? [variables.spec.jobTemplate.spec.template] :
request.kind.kind == 'JobSet' ? variables.spec.replicatedJobs.map(job, job.template.spec.template) :
request.kind.kind.endsWith('Runtime') ? variables.spec.template.spec.replicatedJobs.map(job, job.template.spec.template) :
request.kind.kind == 'LeaderWorkerSet' ? ['leaderTemplate', 'workerTemplate'].filter(key,
  key in variables.spec.leaderWorkerTemplate).map(key, variables.spec.leaderWorkerTemplate[key]) :
request.kind.kind == 'PyTorchJob' ? variables.spec.pytorchReplicaSpecs.map(role, variables.spec.pytorchReplicaSpecs[role].template) :
request.kind.group == 'batch.volcano.sh' ? variables.spec.tasks.map(task, task.template) :
[variables.spec.template]
{{- end }}
