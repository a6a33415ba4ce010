package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.EvidenceRule;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds out for how long each pod of a group has not answered its peers. One peer's word is enough, as long as no other
 * reaches the pod. Not thread-safe; time is an argument.
 */
final class PeerSilence {
    private final Map<String, List<String>> probers = new TreeMap<>();
    private Map<String, Long> sinceNanos = new HashMap<>();
    /** The pods whose agents had never reached this leader at the last update. */
    private Set<String> neverHeard = Set.of();

    /** Since when the group has lacked an epoch while the operator has not heard the pod. */
    private Map<String, Long> unheardSinceNanos = Map.of();

    /** Takes the pods whose agents have run. */
    void update(GroupState state, List<PodFact> started, ClusterView cluster) {
        Set<String> accused = state.faulty();
        Set<String> watched = state.reachedByPeers().collect(Collectors.toSet());
        forgetSlowStarts(started, cluster);
        // To the operator, an epoch still forms if a member went unheard just before the commands started.
        boolean works = state.fuse() == Fuse.INTACT
                || (state.fuse() == Fuse.FORMING
                        && started.stream()
                                .anyMatch(pod ->
                                        cluster.agents().supervisors(pod.uid()).isRunning(state.key())));
        unheardSinceNanos = started.stream()
                .filter(pod -> !works && cluster.now().leading() && !cluster.hears(pod))
                .collect(Collectors.toMap(
                        PodFact::uid,
                        pod -> unheardSinceNanos.getOrDefault(
                                pod.uid(), cluster.now().nanos())));
        List<String> heard = started.stream()
                .filter(pod -> pod.live() && cluster.hears(pod))
                .map(PodFact::uid)
                .toList();
        List<String> sound =
                heard.stream().filter(uid -> !accused.contains(uid)).toList();
        // Either of two agents that cannot reach each other may be at fault, and so may one that accuses all others.
        boolean disputed = heard.size() == 2
                ? heard.stream().anyMatch(sinceNanos::containsKey)
                : heard.size() > 2 && sound.size() == 1;
        // The survivor of a pair finds itself cut off, so it is accused too.
        List<String> witnesses = sound.isEmpty() || disputed ? heard : sound;
        // The only accuser of an agent that the operator hears may be the one that is cut off.
        Set<String> loneAccusers = state.cases().stream()
                .filter(open -> open.voters().size() == 1 && heard.size() > 2 && heard.contains(open.uid()))
                .map(open -> open.voters().getFirst().observer())
                .collect(Collectors.toSet());
        Map<String, Long> before = sinceNanos;
        sinceNanos = new HashMap<>();
        probers.clear();
        for (PodFact pod : started) {
            String uid = pod.uid();
            // A heartbeat is an answer too. On a busy node it arrives, while a probe's new connection times out.
            boolean inDoubt = !watched.contains(uid)
                    && (disputed || accused.contains(uid) || loneAccusers.contains(uid) || before.containsKey(uid));
            if (cluster.hears(pod) && !(pod.live() && inDoubt)) {
                continue;
            }
            List<String> asked = witnesses.stream()
                    .filter(other -> !other.equals(uid))
                    .limit(GroupEvidence.PROBERS)
                    .toList();
            probers.put(uid, asked);
            // Once a pod terminates, its controller may delete all that could probe it.
            boolean staysSilent = pod.ending() && before.containsKey(uid);
            if (cluster.probes().reaches(asked, uid).map(reached -> !reached).orElse(staysSilent)) {
                long known = before.getOrDefault(uid, cluster.now().nanos());
                sinceNanos.put(
                        uid,
                        Math.min(
                                known,
                                lastHeardNanos(uid, heard, state, cluster).orElse(known)));
            }
        }
    }

    /** The silence of an agent begins anew when it first reaches the leader, because until then it was starting. */
    private void forgetSlowStarts(List<PodFact> started, ClusterView cluster) {
        Set<String> before = neverHeard;
        neverHeard = started.stream()
                .map(PodFact::uid)
                .filter(uid -> cluster.agents().connection(uid).isEmpty())
                .collect(Collectors.toSet());
        long nowNanos = cluster.now().nanos();
        sinceNanos.replaceAll((uid, since) -> before.contains(uid) && !neverHeard.contains(uid) ? nowNanos : since);
    }

    /** The probes of a frozen pod may begin only with its verdict, whose witnesses know when they last heard it. */
    private static Optional<Long> lastHeardNanos(
            String uid, List<String> heard, GroupState state, ClusterView cluster) {
        return state.incidents().stream()
                .filter(incident -> incident.subjects().contains(uid))
                .map(incident -> GroupEpoch.newBuilder()
                        .setGroup(state.key())
                        .setEpoch(incident.epoch())
                        .build())
                .flatMap(burnt -> heard.stream().flatMap(peer -> cluster.agents().burn(peer, burnt).stream()))
                .filter(burn -> burn.report().hasLostContact()
                        && burn.report().getCause().getSubjectsList().contains(uid))
                .flatMap(burn -> burn
                        .notifiedNanos()
                        .filter(cluster.probes()::isFresh)
                        .flatMap(at -> ReportedValues.before(
                                at, burn.report().getLostContact().getSilentMilliseconds()))
                        .stream())
                .max(Long::compare);
    }

    /** Returns, by the UID of each pod in doubt, the members that shall probe it. */
    Map<String, List<String>> probers() {
        return probers;
    }

    long unheardSeconds(PodFact pod, Moment now) {
        return now.secondsSince(unheardSinceNanos.getOrDefault(pod.uid(), now.nanos()));
    }

    boolean isSilent(PodFact pod) {
        return sinceNanos.containsKey(pod.uid());
    }

    boolean hasLasted(PodFact pod, Moment now) {
        return seconds(pod, now) >= EvidenceRule.STEADY_SECONDS;
    }

    long seconds(PodFact pod, Moment now) {
        return now.secondsSince(sinceNanos.getOrDefault(pod.uid(), now.nanos()));
    }
}
