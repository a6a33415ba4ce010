package dev.fusebox.world.service.model;

import java.util.ArrayList;
import java.util.List;

/** Writes the service's pod template, and a Pod as its controller and the agent's injection create it. */
final class PodTemplate {
    private PodTemplate() {}

    static String template(Service service) {
        return "{'metadata':{'labels':{%s}},'spec':{%s}}".formatted(labels(service), spec(service.spec, false));
    }

    static String pod(Service service, ServicePod pod) {
        boolean stateful = service.spec.isStatefulSet();
        String ownLabels = stateful
                ? "'statefulset.kubernetes.io/pod-name':'%s','apps.kubernetes.io/pod-index':'%d','controller-revision-hash':'%s'"
                        .formatted(pod.name, pod.index, revisionName(pod.revision))
                : "'pod-template-hash':'" + hash(pod.revision) + "'";
        String owner = stateful ? Service.NAME : revisionName(pod.revision);
        return """
                {'metadata':{'name':'%s','namespace':'%s','uid':'m%d','creationTimestamp':'%s','labels':{%s,%s},
                  'ownerReferences':[{'apiVersion':'apps/v1','kind':'%s','name':'%s','uid':'uid-%s','controller':true}]},
                 'spec':{'nodeName':'%s',%s},'status':{'phase':'Pending'}}
                """.formatted(
                        pod.name,
                        Service.NAME,
                        pod.host,
                        service.timestamp(service.now()),
                        labels(service),
                        ownLabels,
                        stateful ? "StatefulSet" : "ReplicaSet",
                        owner,
                        owner,
                        pod.node.name,
                        spec(service.spec, service.hasFusebox));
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

    private static String spec(ServiceSpec spec, boolean injected) {
        List<String> initContainers = new ArrayList<>();
        if (spec.start().initSeconds() > 0) {
            initContainers.add("{'name':'prepare'}");
        }
        if (injected) {
            initContainers.add(agent(spec.group().restartRule()));
        }
        return """
                'restartPolicy':'Always','terminationGracePeriodSeconds':%d,'initContainers':[%s],
                'containers':[{'name':'server','ports':[{'containerPort':%d,'protocol':'TCP'}],%s}]""".formatted(ServicePod.GRACE_SECONDS, String.join(",", initContainers), Server.PORT, probes(spec));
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
        return readiness + (spec.start().hasProbe() ? startup : "");
    }
}
