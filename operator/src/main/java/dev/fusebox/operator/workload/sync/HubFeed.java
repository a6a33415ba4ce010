package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.Workload;
import dev.fusebox.operator.workload.WorkloadPod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tells the hub what the workloads of one namespace say, when that changes. Not thread-safe. */
final class HubFeed {
    private final NamespaceApi api;
    private final Consumer<HubInput> hub;
    private final Map<String, RunRules> sent = new HashMap<>();

    /** The names of the groups whose workload's state the hub has, by UID. */
    private final Map<String, String> stated = new HashMap<>();

    HubFeed(NamespaceApi api, Consumer<HubInput> hub) {
        this.api = api;
        this.hub = hub;
    }

    void rules(Map<String, RunRules> byPod) {
        Map<String, RunRules> changed = new HashMap<>(byPod);
        changed.entrySet().removeIf(rules -> rules.getValue().equals(sent.put(rules.getKey(), rules.getValue())));
        if (!changed.isEmpty()) {
            hub.accept(new HubInput.RulesRead(changed));
        }
    }

    /** Withdraws the rules of all other pods, such as those that terminate. */
    void retainRules(List<Workload> workloads) {
        Set<String> kept = workloads.stream()
                .flatMap(workload -> workload.pods().stream())
                .map(WorkloadPod::uid)
                .collect(Collectors.toSet());
        rules(sent.keySet().stream()
                .filter(uid -> !kept.contains(uid))
                .collect(Collectors.toMap(uid -> uid, uid -> RunRules.NONE)));
        sent.keySet().retainAll(kept);
    }

    void gaps(ExistingGroup group, List<WorkloadGap> gaps) {
        hub.accept(new HubInput.GapsRead(api.namespace() + "/" + group.name(), group.uid(), gaps));
    }

    /** Reads why the group's pods end. */
    Outcome state(ExistingGroup group) {
        Read<JsonNode> read = api.workload(group.kind(), group.owner().name());
        stated.put(group.uid(), group.name());
        send(group.uid(), group.name(), group.stateIn(read));
        return read instanceof Read.Unknown<JsonNode> ? Outcome.RETRY : Outcome.SETTLED;
    }

    /** Withdraws the states of all other groups, because an old read says nothing about the next pod that ends. */
    void retainStates(Set<String> groupUids) {
        stated.forEach((uid, name) -> {
            if (!groupUids.contains(uid)) {
                send(uid, name, WorkloadState.UNKNOWN);
            }
        });
        stated.keySet().retainAll(groupUids);
    }

    private void send(String uid, String name, WorkloadState state) {
        hub.accept(new HubInput.WorkloadRead(api.namespace() + "/" + name, uid, state));
    }
}
