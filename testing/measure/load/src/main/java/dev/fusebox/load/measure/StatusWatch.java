package dev.fusebox.load.measure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.Informers;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** All FailureGroups as a user's watch sees them, and when each burn was first seen. Thread-safe. */
public final class StatusWatch implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Seen> newest = new ConcurrentHashMap<>();
    private final Map<GroupEpoch, Long> burntAtNanos = new ConcurrentHashMap<>();
    private final SharedIndexInformer<GenericKubernetesResource> informer;

    private record Seen(long epoch, String fuseIntact, long healthy) {}

    /** Begins to watch. */
    public StatusWatch(KubernetesClient client) {
        informer = Informers.start(
                client.genericKubernetesResources(GroupWatch.FAILURE_GROUPS).inAnyNamespace(), new Arrivals());
    }

    /** How many groups have the condition FuseIntact and all their members healthy. */
    public long intact(int members) {
        return newest.values().stream()
                .filter(seen -> seen.fuseIntact().equals("True") && seen.healthy() == members)
                .count();
    }

    /** Whether that group is intact with all its members healthy. */
    public boolean intact(String key, int members) {
        Seen seen = newest.get(key);
        return seen != null && seen.fuseIntact().equals("True") && seen.healthy() == members;
    }

    /** {@link System#nanoTime()} when the condition FuseIntact=False of that epoch arrived. */
    public Optional<Long> burntAtNanos(GroupEpoch groupEpoch) {
        return Optional.ofNullable(burntAtNanos.get(groupEpoch));
    }

    /** Returns the group's epoch; 0 before the first. */
    public long epoch(String key) {
        Seen seen = newest.get(key);
        return seen == null ? 0 : seen.epoch();
    }

    /** Returns the epochs of that group that were seen burnt. */
    public List<GroupEpoch> burnt(String key) {
        return burntAtNanos.keySet().stream()
                .filter(epoch -> epoch.group().equals(key))
                .toList();
    }

    /** Returns the number of groups. */
    public int groups() {
        return newest.size();
    }

    /** Returns the groups that the operator has created for the workload of that name. */
    public List<GenericKubernetesResource> createdFor(String workload) {
        return informer.getStore().list().stream()
                .filter(group -> workload.equals(group.getMetadata().getLabels().get("fusebox.dev/workload")))
                .toList();
    }

    /** Epochs that were seen burnt. */
    public int burnt() {
        return burntAtNanos.size();
    }

    @Override
    public void close() {
        informer.close();
    }

    private void arrive(GenericKubernetesResource group, long atNanos) {
        JsonNode status = JSON.valueToTree(group).path("status");
        String key =
                group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
        long epoch = status.path("epoch").asLong();
        String fuseIntact = "";
        for (JsonNode condition : status.path("conditions")) {
            if (condition.path("type").asText().equals("FuseIntact")) {
                fuseIntact = condition.path("status").asText();
            }
        }
        newest.put(
                key,
                new Seen(
                        epoch,
                        fuseIntact,
                        status.path("members").path("healthy").asLong()));
        if (fuseIntact.equals("False") && status.path("fuse").asText().equals("Burnt")) {
            burntAtNanos.putIfAbsent(new GroupEpoch(key, epoch), atNanos);
        }
    }

    private final class Arrivals implements ResourceEventHandler<GenericKubernetesResource> {
        @Override
        public void onAdd(GenericKubernetesResource group) {
            arrive(group, System.nanoTime());
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource group) {
            arrive(group, System.nanoTime());
        }

        @Override
        public void onDelete(GenericKubernetesResource group, boolean finalStateUnknown) {
            newest.remove(group.getMetadata().getNamespace() + "/"
                    + group.getMetadata().getName());
        }
    }
}
