package dev.fusebox.world.cluster;

import java.time.temporal.ChronoUnit;
import java.util.OptionalInt;

/**
 * A Pod as its controller creates it.
 *
 * @param host its number on the simulator's network
 * @param index its place in an {@link IndexedWorkload}
 */
record PodManifest(SimGroup group, int host, OptionalInt index) {
    static final String UNSCHEDULABLE =
            ",'conditions':[{'type':'PodScheduled','status':'False','reason':'Unschedulable'}]";

    String uid() {
        return "m" + host;
    }

    String name() {
        return index.isPresent() && group.owner.reusesNames() ? group.name + "-" + index.getAsInt() : uid();
    }

    String path() {
        return "/api/v1/namespaces/" + group.namespace + "/pods/" + name();
    }

    /** Returns the Pod on that node. Without a node's name, the scheduler has found no room for it. */
    String json(String node) {
        if (group.server.isPresent()) {
            return ServerObjects.pod(group.server.get(), this, node);
        }
        String containers = group.job
                .map(job -> "'containers':[{'name':'app','command':['/fusebox/bin/fusebox-run',"
                        + (job.labelled ? "'--torchrun'," : "") + "'--','train']"
                        + (job.labelled ? ",'env':[" + variables(job) + "]" : "")
                        + (job.pace.isPresent() ? ",'resources':{'limits':" + SimNode.GPUS + "}" : "") + "}],"
                        + (index.isPresent() && group.owner.finishes()
                                ? "'restartPolicy':'" + (group.restartsContainers() ? "OnFailure" : "Never") + "',"
                                : "")
                        + "'terminationGracePeriodSeconds':" + job.settings.terminationGraceSeconds())
                .orElse("'containers':[{'name':'app'}]");
        if (group.workload
                .filter(its -> its.scheduler.poolSize < Integer.MAX_VALUE)
                .isPresent()) {
            containers +=
                    ",'affinity':{'podAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':[{'topologyKey':'pool'}]}}";
        }
        if (hasLocalVolume()) {
            containers += ",'volumes':[{'name':'data','persistentVolumeClaim':{'claimName':'" + volume() + "'}}]";
        }
        return """
                {'metadata':{'name':'%9$s','uid':'%1$s','namespace':'%2$s','labels':{'app':'%2$s'%6$s},
                  'creationTimestamp':'%12$s','finalizers':[%8$s],'ownerReferences':
                  [{'apiVersion':'%11$s','kind':'%7$s','name':'%2$s','uid':'owner-%2$s','controller':true}]},
                 'spec':{'nodeName':'%3$s',%5$s,
                  'initContainers':[{'name':'fusebox-agent','restartPolicy':'Always','restartPolicyRules':[%4$s]}]},
                 'status':{'phase':'Pending'%10$s}}
                """.formatted(
                        uid(),
                        group.name,
                        node,
                        group.restartsInPlace ? "{'action':'RestartAllContainers'}" : "",
                        containers,
                        group.owner.labels
                                + group.job
                                        .flatMap(job -> job.statesRanksUnder)
                                        .map(",'fusebox.dev/group':'%s'"::formatted)
                                        .orElse("")
                                + (index.isPresent() ? indexLabel(index.getAsInt()) : ""),
                        group.owner.kind,
                        group.owner.finalizers(),
                        name(),
                        node.isEmpty() ? UNSCHEDULABLE : "",
                        group.owner.apiVersion(),
                        group.world.wall().truncatedTo(ChronoUnit.SECONDS));
    }

    private static String variables(SimJob job) {
        return "{'name':'FUSEBOX_RUN_OPTIONS'}"
                + (job.statesRanksUnder.isPresent() ? ",{'name':'FUSEBOX_RUN_PROFILE'},{'name':'RANK'}" : "");
    }

    /** Stores the claim and the volume that tie the pod's index to that node, if its workload has such volumes. */
    void bindVolume(ApiServer api, SimNode node) {
        if (hasLocalVolume()) {
            api.store(
                    "/api/v1/namespaces/" + group.name + "/persistentvolumeclaims/" + volume(),
                    "{'metadata':{'name':'%1$s'},'spec':{'volumeName':'%1$s'}}".formatted(volume()));
            api.store("/api/v1/persistentvolumes/" + volume(), """
                    {'metadata':{'name':'%s'},'spec':{'nodeAffinity':{'required':{'nodeSelectorTerms':
                    [{'matchExpressions':[{'key':'kubernetes.io/hostname','operator':'In','values':['%s']}]}]}}}}
                    """.formatted(volume(), node.name));
        }
    }

    private boolean hasLocalVolume() {
        return group.workload.filter(its -> its.scheduler.pinned).isPresent();
    }

    private String volume() {
        return "data-" + index.orElseThrow();
    }

    private String indexLabel(int number) {
        return switch (group.owner) {
            case REPLICA_SET -> "";
            case PYTORCH_JOB -> ",'training.kubeflow.org/replica-index':'" + number + "'";
            case JOB, JOB_SET, RESTARTING_JOB_SET -> ",'batch.kubernetes.io/job-completion-index':'" + number + "'";
            case STATEFUL_SET, LEADER_WORKER_SET -> ",'statefulset.kubernetes.io/pod-name':'" + name() + "'";
        };
    }
}
