package dev.fusebox.world.service.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A Deployment with its ReplicaSets, under the default rolling update: maxSurge and maxUnavailable are 25 %. */
final class DeploymentController implements Runnable {
    private final Service service;

    /** The replicas of each ReplicaSet, by its revision. */
    private final TreeMap<Integer, Integer> replicas = new TreeMap<>();

    private int created;

    DeploymentController(Service service) {
        this.service = service;
    }

    @Override
    public void run() {
        Map<Integer, Integer> before = Map.copyOf(replicas);
        scaleNewest();
        scaleOlderDown();
        replicas.forEach((revision, count) -> {
            if (!count.equals(before.get(revision))) {
                store(revision, count);
            }
            syncReplicaSet(revision, count);
        });
    }

    private void scaleNewest() {
        int wanted = service.wanted();
        int count = replicas.getOrDefault(service.revision(), 0);
        int room = Math.max(0, wanted + Math.ceilDiv(wanted, 4) - total());
        replicas.put(service.revision(), Math.min(wanted, count + room));
    }

    /** Removes old pods that are not ready first, and ready ones only while enough stay ready. */
    private void scaleOlderDown() {
        int newest = service.revision();
        int leastReady = service.wanted() - service.wanted() / 4;
        int spare = total() - leastReady - Math.max(0, replicas.getOrDefault(newest, 0) - ready(newest));
        int spareReady = replicas.keySet().stream().mapToInt(this::ready).sum() - leastReady;
        for (Map.Entry<Integer, Integer> old : replicas.headMap(newest).entrySet()) {
            int unready = Math.clamp(spare, 0, Math.max(0, old.getValue() - ready(old.getKey())));
            int ready = Math.clamp(Math.min(spare - unready, spareReady), 0, old.getValue() - unready);
            old.setValue(old.getValue() - unready - ready);
            spare -= unready + ready;
            spareReady -= ready;
        }
    }

    private void syncReplicaSet(int revision, int count) {
        List<ServicePod> pods = live(revision);
        pods.reversed().stream()
                .sorted(Comparator.comparing(ServicePod::isReady))
                .limit(Math.max(0, pods.size() - count))
                .forEach(service::delete);
        IntStream.iterate(0, index -> index + 1)
                .filter(index -> pods.stream().noneMatch(pod -> pod.index == index))
                .limit(Math.max(0, count - pods.size()))
                .forEach(index ->
                        service.createPod(PodTemplate.revisionName(revision) + "-p" + created++, index, revision));
    }

    private void store(int revision, int count) {
        String name = PodTemplate.revisionName(revision);
        service.world.api.store(WorkloadObject.APPS + "replicasets/" + name, """
                {'apiVersion':'apps/v1','kind':'ReplicaSet','metadata':{'name':'%1$s','namespace':'%2$s','uid':'uid-%1$s',
                  'ownerReferences':[{'apiVersion':'apps/v1','kind':'Deployment','name':'%2$s','uid':'uid-%2$s','controller':true}]},
                 'spec':{'replicas':%3$d}}""".formatted(name, Service.NAME, count));
    }

    private int total() {
        return replicas.values().stream().mapToInt(Integer::intValue).sum();
    }

    private int ready(int revision) {
        return (int) live(revision).stream().filter(ServicePod::isReady).count();
    }

    private List<ServicePod> live(int revision) {
        return service.pods().stream()
                .filter(pod -> pod.revision == revision && !pod.isDeleted())
                .toList();
    }
}
