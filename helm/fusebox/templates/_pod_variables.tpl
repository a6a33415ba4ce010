{{/* The roles of a JobSet that run before its other pods, as a CEL list. */}}
{{- define "fusebox.initializers" -}}
['dataset-initializer', 'model-initializer']
{{- end }}

{{/*
The variables that decide whether a pod gets the agent, and whether its command can be wrapped. injection.yaml applies
them to a pod, and ranks.yaml to pod templates, in which a field may lack its default. Each of these first defines what
only a pod's controller puts there: ownerKinds and inJobSet.
*/}}
{{- define "fusebox.podVariables" -}}
- name: annotations
  expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
- name: labels
  expression: "has(object.metadata.labels) ? object.metadata.labels : {}"
- name: namespaceLabels
  expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
- name: injectLabel
  expression: "variables.labels[?'fusebox.dev/inject'].orValue('') == 'true' || variables.namespaceLabels[?'fusebox.dev/inject'].orValue('') == 'true'"
{{- if include "fusebox.groupsByLabel" . }}
- name: namespaceProfile
  expression: "variables.namespaceLabels[?'fusebox.dev/group'].orValue('')"
# The pod's profile, or ''. That of a namespace applies only to pods that can get a group. Any other profile may have
# groupBy keys for other owners. That includes unattended, because a FailureGroupProfile can have that name.
- name: profile
  expression: >-
    'fusebox.dev/group' in variables.labels ? variables.labels['fusebox.dev/group'] :
    (variables.namespaceProfile in ['training', 'serving']
      ? variables.ownerKinds.exists(kind, kind in ['Job', 'StatefulSet', 'PyTorchJob'])
      : !variables.ownerKinds.exists(kind, kind in ['ReplicaSet', 'DaemonSet'])) ? variables.namespaceProfile : ''
{{- else }}
- name: profile
  expression: "''"
{{- end }}
- name: containers
  expression: "object.spec.containers + object.spec.?initContainers.orValue([])"
- name: nodeTerms
  expression: "object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])"
- name: podLimits
  expression: "object.spec.?resources.?limits.orValue({})"
- name: skipReason
  expression: >-
    {{- include "fusebox.skipReason" . | nindent 4 }}
# The index that the agent has or gets.
- name: agentIndex
  expression: "(object.spec.?initContainers.orValue([]).map(c, string(c.name)) + ['fusebox-agent']).indexOf('fusebox-agent')"
- name: hasAgent
  expression: "variables.agentIndex < size(object.spec.?initContainers.orValue([]))"
# The indexes of the containers that get the mount. Nothing can be mounted below a read-only /var/run.
- name: mounting
  expression: >-
    {{ until 16 | toJson }}.filter(i, i < size(object.spec.containers) &&
      !object.spec.containers[i].?volumeMounts.orValue([]).exists(m,
        m.mountPath.matches('^/var/run/fusebox/?$') || m.?readOnly.orValue(false) && m.mountPath.matches('^(/var|/run|/var/run)/?$')))
- name: supervised
  expression: >-
    object.spec.containers.exists(c,
      {{ include "fusebox.runsSupervisor" . }})
# Only the application's container is wrapped: the end of a log shipper must not end the job.
- name: applicationIndex
  expression: >-
    [0, object.spec.containers.map(c, string(c.name)).indexOf(
      string(variables.annotations[?'kubectl.kubernetes.io/default-container'].orValue('')))].max()
- name: application
  expression: "object.spec.containers[variables.applicationIndex]"
# Why the command is not wrapped, or ''. The condition MembersInjected shows the text.
- name: notWrappedReason
  expression: >-
    !(variables.labels['fusebox.dev/run'] in ['torchrun', 'plain'])
      ? 'the label fusebox.dev/run must be torchrun or plain' :
    variables.labels[?'training.kubeflow.org/operator-name'].orValue('').startsWith('mpi') ||
    variables.application.?command[?0].orValue('').matches('(^|/)sshd$')
      ? 'the launcher of an MPI job starts the ranks; remove the label fusebox.dev/run' :
    'ray.io/cluster' in variables.labels
      ? 'Ray restarts its own workers; remove the label fusebox.dev/run' :
    variables.labels[?'jobset.sigs.k8s.io/replicatedjob-name'].orValue('') in {{ include "fusebox.initializers" . }}
      ? 'an initializer runs before the other pods, so it cannot wait for them; remove the label fusebox.dev/run' :
    variables.inJobSet && variables.containers.exists(c,
      c.name != 'fusebox-agent' && c.?restartPolicyRules.orValue([]).exists(rule, rule.action == 'RestartAllContainers' &&
        (1 in rule.?exitCodes.?values.orValue([])) == (rule.?exitCodes.?operator.orValue('') == 'In')) ||
      c.?env.orValue([]).exists(e, e.name == 'IN_PLACE_RESTART_EXIT_CODE'))
      ? 'the in-place restart of JobSet has its own barrier; remove the label fusebox.dev/run' :
    object.spec.?dnsPolicy.orValue('ClusterFirst') in (object.spec.?hostNetwork.orValue(false) ? ['Default', 'ClusterFirst'] : ['Default']) &&
      !has(object.spec.dnsConfig) && !has(object.spec.hostAliases) && variables.labels[?'fusebox.dev/inject'].orValue('') != 'true'
      ? 'without the DNS of the cluster the agent cannot find the operator; set dnsPolicy to ClusterFirstWithHostNet' :
    size(variables.application.?command.orValue([])) == 0
      ? 'container ' + variables.application.name + ' has no command; copy the entry point of its image there' :
    !(variables.applicationIndex in variables.mounting) && !variables.application.?volumeMounts.orValue([]).exists(m,
      m.name == 'fusebox-files' && m.mountPath.matches('^/var/run/fusebox/?$') && !has(m.subPath))
      ? 'container ' + variables.application.name + ' cannot get the mount /var/run/fusebox; move the mount that is in the way' :
    ''
{{- end }}

{{/* The variables of ranks.yaml, for one pod template. The last says why its command is not wrapped, or is ''. */}}
{{- define "fusebox.rankVariables" -}}
- name: ownerKinds
  expression: >-
    [{'CronJob': 'Job', 'JobSet': 'Job', 'LeaderWorkerSet': 'StatefulSet', 'Deployment': 'ReplicaSet'}[?request.kind.kind].orValue(request.kind.kind)]
- name: inJobSet
  expression: "request.kind.kind == 'JobSet' || 'jobset.sigs.k8s.io/jobset-name' in object.metadata.labels"
{{ include "fusebox.podVariables" . }}
- name: ownAgent
  expression: "variables.containers.exists(c, c.name == 'fusebox-agent')"
- name: deviceHolders
  expression: >-
    object.spec.containers.filter(c, {{ include "fusebox.hasDevice" . }}).map(c, string(c.name))
# A pod has passed the injection already, so its command stays as it is.
- name: obstacle
  expression: >-
    variables.supervised ? '' :
    variables.labels[?'fusebox.dev/inject'].orValue('') == 'false' ? 'the label fusebox.dev/inject=false keeps the agent out; remove that label' :
    !variables.ownAgent && variables.skipReason != '' ? variables.skipReason :
    {{- if not (include "fusebox.groupsByLabel" .) }}
    'the installed chart has no groups by label; set its value groupsByLabel.enabled'
    {{- else }}
    variables.notWrappedReason != '' ? variables.notWrappedReason :
    size(variables.deviceHolders) > 0 && !(variables.application.name in variables.deviceHolders) &&
      variables.application.name != variables.annotations[?'kubectl.kubernetes.io/default-container'].orValue('')
      ? 'the label wraps the first container, but ' + variables.deviceHolders[0] + ' has the devices; ' +
        'annotate the pod template kubectl.kubernetes.io/default-container: ' + variables.deviceHolders[0] :
    {{- if include "fusebox.injects" . }}
    variables.ownAgent && variables.annotations[?'fusebox.dev/agent-from'].orValue('') != 'inject'
      ? 'the template already has an agent, so admission leaves it alone; remove the container fusebox-agent' :
    !variables.injectLabel && variables.profile == '' ? 'no label asks for the agent; add the label fusebox.dev/group' :
    request.kind.kind != 'Pod' && !(request.namespace in ['kube-system', '{{ .Release.Namespace }}']) ? '' :
    {{- end }}
    'this installation adds no agent here; pass the manifest through kubectl fusebox inject -f FILE'
    {{- end }}
{{- end }}
