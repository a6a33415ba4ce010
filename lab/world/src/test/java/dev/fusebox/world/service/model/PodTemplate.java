package dev.fusebox.world.service.model;

import java.util.ArrayList;
import java.util.List;

/** Writes the service's pod template, and a Pod as its controller and the agent's injection create it. */
final class PodTemplate {
    private PodTemplate() {}

    static String template(Service service) {
        return "{'metadata':{'labels':{%s}},'spec':{%s}}"
                .formatted(labels(service), spec(service.spec, Role.MEMBER, false));
    }

    static String pod(Service service, ServicePod pod) {
        return "{'metadata':{%s},'spec':{'nodeName':'%s',%s},'status':{'phase':'Pending'}}"
                .formatted(
                        metadata(service, pod.role, pod.name, pod.index, pod.revision, "m" + pod.host),
                        pod.node.name,
                        spec(service.spec, pod.role, service.hasFusebox));
    }

    static String pending(Service service, String name, int index, int revision, String uid) {
        return """
                {'metadata':{%s},'spec':{%s},'status':{'phase':'Pending','conditions':[
                  {'type':'PodScheduled','status':'False','reason':'Unschedulable','message':'No node is available.'}]}}
                """.formatted(
                        metadata(service, Role.MEMBER, name, index, revision, uid),
                        spec(service.spec, Role.MEMBER, service.hasFusebox));
    }

    private static String metadata(Service service, Role role, String name, int index, int revision, String uid) {
        String ownLabels = "";
        String owner;
        if (role != Role.MEMBER) {
            owner = role == Role.BACKUP
                    ? owner("batch/v1", "Job", "backup")
                    : owner("apps/v1", "ReplicaSet", "preview");
        } else if (service.spec.isStatefulSet()) {
            ownLabels =
                    ",'statefulset.kubernetes.io/pod-name':'%s','apps.kubernetes.io/pod-index':'%d','controller-revision-hash':'%s'"
                            .formatted(name, index, revisionName(revision));
            owner = owner("apps/v1", "StatefulSet", Service.NAME);
        } else if (service.spec.kind() == ServiceSpec.Kind.DAEMON_SET) {
            ownLabels = ",'pod-template-generation':'" + revision + "'";
            owner = owner("apps/v1", "DaemonSet", Service.NAME);
        } else {
            ownLabels = ",'pod-template-hash':'" + hash(revision) + "'";
            owner = owner("apps/v1", "ReplicaSet", revisionName(revision));
        }
        return "'name':'%s','namespace':'%s','uid':'%s','creationTimestamp':'%s','labels':{%s%s},'ownerReferences':[%s]"
                .formatted(
                        name, Service.NAME, uid, service.timestamp(service.now()), labels(service), ownLabels, owner);
    }

    private static String owner(String version, String kind, String name) {
        return "{'apiVersion':'%s','kind':'%s','name':'%s','uid':'uid-%3$s','controller':true}"
                .formatted(version, kind, name);
    }

    /** Returns the name of a ReplicaSet, or of a StatefulSet's revision. */
    static String revisionName(int revision) {
        return Service.NAME + "-" + hash(revision);
    }

    private static String hash(int revision) {
        return "5d" + revision + "f";
    }

    private static String labels(Service service) {
        return "'app':'" + Service.NAME + "'" + (service.hasFusebox ? ",'fusebox.dev/inject':'true'" : "");
    }

    private static String spec(ServiceSpec spec, Role role, boolean injected) {
        List<String> initContainers = new ArrayList<>();
        if (spec.start().initSeconds() > 0 && role == Role.MEMBER) {
            initContainers.add("{'name':'prepare'}");
        }
        if (injected) {
            initContainers.add(agent(spec.group().restartRule()));
        }
        return "'restartPolicy':'%s','terminationGracePeriodSeconds':%d,'initContainers':[%s],'containers':[%s]"
                .formatted(
                        role == Role.BACKUP ? "Never" : "Always",
                        ServicePod.GRACE_SECONDS,
                        String.join(",", initContainers),
                        containers(spec, role));
    }

    private static String containers(ServiceSpec spec, Role role) {
        if (role == Role.BACKUP) {
            return "{'name':'server'}";
        }
        String server = "{'name':'server','ports':[{'containerPort':%d,'protocol':'TCP'}],%s}"
                .formatted(Server.PORT, probes(spec));
        return switch (role == Role.MEMBER ? spec.shape().companion() : Shape.Companion.NONE) {
            case NONE -> server;
            case BEFORE_SERVER -> "{'name':'companion'}," + server;
            case AFTER_SERVER -> server + ",{'name':'companion'}";
        };
    }

    private static String agent(boolean restartRule) {
        String rule = "{'action':'RestartAllContainers','exitCodes':{'operator':'In','values':[88]}}";
        return """
                {'name':'fusebox-agent','restartPolicy':'Always','restartPolicyRules':[%s],
                 'startupProbe':{'exec':{'command':['/fusebox/bin/probe','7118']},
                  'periodSeconds':1,'timeoutSeconds':5,'failureThreshold':60}}""".formatted(restartRule ? rule : "");
    }

    private static String probes(ServiceSpec spec) {
        String port = "'tcpSocket':{'port':8080}";
        String readiness = "'readinessProbe':{%s,'periodSeconds':%d,'timeoutSeconds':%d,'failureThreshold':%d}"
                .formatted(
                        spec.readiness() == ServiceSpec.Readiness.PORT
                                ? port
                                : "'httpGet':{'port':8080,'path':'/healthz'}",
                        spec.readiness().periodSeconds,
                        spec.readiness().timeoutSeconds,
                        ServerContainer.READINESS_FAILURES);
        String startup =
                ",'startupProbe':{%s,'initialDelaySeconds':%d,'periodSeconds':%d,'timeoutSeconds':1,'failureThreshold':%d}"
                        .formatted(
                                port,
                                ServerContainer.STARTUP_DELAY_SECONDS,
                                ServerContainer.STARTUP_PERIOD_SECONDS,
                                (spec.start().probeSeconds() - ServerContainer.STARTUP_DELAY_SECONDS)
                                        / ServerContainer.STARTUP_PERIOD_SECONDS);
        String liveness =
                ",'livenessProbe':{'httpGet':{'port':8080},'periodSeconds':%d,'timeoutSeconds':5,'failureThreshold':%d}"
                        .formatted(
                                ServerContainer.LIVENESS_PERIOD_SECONDS,
                                spec.shape().livenessSeconds() / ServerContainer.LIVENESS_PERIOD_SECONDS);
        return readiness
                + (spec.start().hasProbe() ? startup : "")
                + (spec.shape().livenessSeconds() > 0 ? liveness : "");
    }
}
