package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.NameList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A pod that the operator has listed as a member of a group, but that has never taken part. Either it did not answer
 * its peers within {@code startupGraceSeconds}, or its agent refused the group. The group's status names these pods
 * with the likely cause, such as a blocked port.
 *
 * @param uid the pod's UID
 * @param unconnected whether other members tried to connect to its agent and never succeeded
 * @param refused whether its agent has no room for the group, because the pod is in too many or too large groups
 */
public record MissingMember(String uid, boolean unconnected, boolean refused) {
    /** Creates a member that others report as missing. */
    public MissingMember(String uid, boolean unconnected) {
        this(uid, unconnected, false);
    }

    /** Returns a message that names the missing members and the reasons. */
    public static String text(Collection<MissingMember> missing, Collection<PodFact> pods) {
        Map<String, PodFact> byUid = pods.stream().collect(Collectors.toMap(PodFact::uid, Function.identity()));
        Map<String, List<String>> byCause = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        List<String> refusing = new ArrayList<>();
        for (MissingMember one : missing) {
            PodFact pod = byUid.get(one.uid);
            if (pod == null) {
                silent.add(one.uid);
            } else if (one.refused) {
                refusing.add(pod.name());
            } else if (one.unconnected) {
                // When a node's clock is far off, certificates are rejected, which explains the failed connections.
                // Otherwise the message names the port, which may be blocked.
                String cause = pod.diagnosis(Kind.WRONG_CLOCK).isPresent()
                        ? "on a node with a wrong clock"
                        : "TCP " + pod.peerPort();
                byCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(pod.name());
            } else {
                silent.add(pod.name());
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!refusing.isEmpty()) {
            sentences.add("no room for this group in the agent of " + NameList.of(refusing)
                    + ", whose log names the limit: select the pod in fewer or smaller groups");
        }
        byCause.forEach((cause, names) -> sentences.add("no connection to " + NameList.of(names) + ", " + cause));
        if (!silent.isEmpty()) {
            sentences.add("never answered within startupGraceSeconds: " + NameList.of(silent));
        }
        return String.join("; ", sentences);
    }
}
