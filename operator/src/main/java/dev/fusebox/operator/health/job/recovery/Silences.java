package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Measures for how long each pod of a job has not answered the other pods (its peers), and for how long it has not
 * reached the operator. The rules for replacing pods use these times. This record also chooses the probers: the peers
 * that the operator asks to test whether they reach a pod. A pod is <em>silent</em> if one prober fails, and no other
 * reaches it. All keys are pod UIDs.
 *
 * <p>The operator <em>hears</em> a pod whose agent reports to it. The agents also watch each other by heartbeats, and
 * <em>accuse</em> a pod by voting that it has failed. Their conclusion is a verdict. Accused pods normally do not
 * probe, because their own network may be at fault.
 *
 * @param probers for each pod that may have failed, the peers that are to probe it
 * @param silentSinceNanos since when those probes have failed
 * @param neverConnected the pods whose agents have not yet reached this leader of the operator
 * @param disconnectedSinceNanos since when the job has been down while the operator has not heard the pod
 * @param probingHalf in an even split, the half that probes the other, whose turn it is to be replaced
 */
record Silences(
        Map<String, List<String>> probers,
        Map<String, Long> silentSinceNanos,
        Set<String> neverConnected,
        Map<String, Long> disconnectedSinceNanos,
        Set<String> probingHalf) {
    static final Silences NONE = new Silences(Map.of(), Map.of(), Set.of(), Map.of(), Set.of());

    /** A few probers are enough to find one that reaches the pod, and keep the traffic of a large group low. */
    private static final int MAX_PROBERS = 5;

    /**
     * Chooses the probers anew, and brings the times up to date.
     *
     * @param started the job's pods whose agents have started
     * @param rounds see {@link JobContact#nextRound}
     */
    Silences follow(Observation seen, Agents.Verdicts verdicts, List<PodFact> started, ToIntFunction<PodFact> rounds) {
        Agents agents = seen.agents();
        List<String> heard = started.stream()
                .filter(pod -> pod.live() && agents.isHeard(pod))
                .map(PodFact::uid)
                .toList();
        List<String> unaccused =
                heard.stream().filter(uid -> !verdicts.accused().contains(uid)).toList();
        // When two agents cannot reach each other, or one accuses all others, either side may be at fault, so the
        // accused pods probe too.
        boolean disputed = heard.size() == 2
                ? heard.stream().anyMatch(silentSinceNanos::containsKey)
                : heard.size() > 2 && unaccused.size() == 1;
        // When one pod of a pair is lost, the survivor finds itself cut off and is accused too, but must still probe.
        List<String> usual = unaccused.isEmpty() || disputed ? heard : unaccused;
        Set<String> half = probingHalf(seen, started, heard, rounds);
        List<String> witnesses =
                half.isEmpty() ? usual : heard.stream().filter(half::contains).toList();
        Set<String> loneAccusers = loneAccusers(verdicts, heard);
        Map<String, List<String>> asking = new TreeMap<>();
        Map<String, Long> silent = new HashMap<>();
        for (PodFact pod : started) {
            String uid = pod.uid();
            // When a pod's heartbeats arrive, it is not probed, because a probe's new connection times out on a busy
            // node.
            boolean suspected = half.isEmpty()
                    ? !verdicts.watched().contains(uid)
                            && (disputed
                                    || verdicts.accused().contains(uid)
                                    || loneAccusers.contains(uid)
                                    || isSilent(pod))
                    : !half.contains(uid);
            if (!agents.isHeard(pod) || (pod.live() && suspected)) {
                List<String> peers = witnesses.stream()
                        .filter(other -> !other.equals(uid))
                        .limit(MAX_PROBERS)
                        .toList();
                asking.put(uid, peers);
                silentSince(pod, peers, heard, seen).ifPresent(since -> silent.put(uid, since));
            }
        }
        Set<String> stillStarting = PodUids.uids(
                started.stream().filter(pod -> !agents.hasConnected(pod)).toList());
        return new Silences(asking, silent, stillStarting, disconnected(seen, started), half);
    }

    /**
     * When half of the heard pods are silent to the other half, either may be at fault, as in a pair. So once the silent
     * ones have had more replacements in a row, the halves change roles. That lasts until the other half is replaced.
     */
    private Set<String> probingHalf(
            Observation seen, List<PodFact> started, List<String> heard, ToIntFunction<PodFact> rounds) {
        if (seen.isIntact() || !heard.containsAll(probingHalf)) {
            return Set.of();
        }
        Map<Boolean, List<PodFact>> bySilence = started.stream()
                .filter(pod -> heard.contains(pod.uid()))
                .collect(Collectors.partitioningBy(this::isSilent));
        List<PodFact> silent = bySilence.getOrDefault(true, List.of());
        List<PodFact> others = bySilence.getOrDefault(false, List.of());
        if (silent.isEmpty() && probingHalf.isEmpty()) {
            return halfOfFirst(seen, others);
        }
        boolean isTurnOfOthers = silent.size() > 1
                && silent.size() == others.size()
                && silent.stream().mapToInt(rounds).min().orElseThrow()
                        > others.stream().mapToInt(rounds).max().orElseThrow();
        return isTurnOfOthers ? PodUids.uids(silent) : probingHalf;
    }

    /** When all pods probe, each is reached from its own half, so only one pod's probes show the halves. */
    private static Set<String> halfOfFirst(Observation seen, List<PodFact> heard) {
        if (heard.size() <= 2) {
            return Set.of();
        }
        List<String> first = List.of(heard.getFirst().uid());
        List<PodFact> half = heard.stream()
                .filter(pod -> first.contains(pod.uid())
                        || seen.agents().isReachedBy(first, pod).orElse(true))
                .toList();
        return 2 * half.size() == heard.size() ? PodUids.uids(half) : Set.of();
    }

    /**
     * When a single peer accuses a pod that the operator hears, the accuser may be the one that is cut off, so it is
     * probed too.
     */
    private static Set<String> loneAccusers(Agents.Verdicts verdicts, List<String> heard) {
        return verdicts.cases().stream()
                .filter(open -> open.voters().size() == 1 && heard.size() > 2 && heard.contains(open.uid()))
                .map(open -> open.voters().getFirst().observer())
                .collect(Collectors.toSet());
    }

    private Optional<Long> silentSince(PodFact pod, List<String> peers, List<String> heard, Observation seen) {
        // When a silent pod terminates, it stays silent even if no probe reports any more, because its controller may
        // delete all probers.
        boolean staysSilent = pod.ending() && isSilent(pod);
        if (seen.agents().isReachedBy(peers, pod).orElse(!staysSilent)) {
            return Optional.empty();
        }
        // When an agent first reaches the leader, its silence begins anew, because until then it was starting.
        boolean hasJustStarted =
                neverConnected.contains(pod.uid()) && seen.agents().hasConnected(pod);
        long known = hasJustStarted ? seen.nowNanos() : silentSinceNanos.getOrDefault(pod.uid(), seen.nowNanos());
        // When the probes begin only with a verdict, the time for which its voters had not heard the pod counts too.
        return Optional.of(
                Math.min(known, seen.agents().lastHeardNanos(heard, pod).orElse(known)));
    }

    private Map<String, Long> disconnected(Observation seen, List<PodFact> started) {
        // When a pod lost the operator just before the commands started, the operator never learns that the start is
        // complete. The job then works although it still seems to be forming, and must not count as down.
        boolean works = seen.isIntact()
                || (seen.epoch().fuse() == Fuse.FORMING
                        && started.stream()
                                .anyMatch(pod -> seen.agents()
                                        .supervisors(pod)
                                        .isRunning(seen.spec().key())));
        return started.stream()
                .filter(pod -> !works && seen.leading() && !seen.agents().isHeard(pod))
                .collect(Collectors.toMap(
                        PodFact::uid, pod -> disconnectedSinceNanos.getOrDefault(pod.uid(), seen.nowNanos())));
    }

    boolean isSilent(PodFact pod) {
        return silentSinceNanos.containsKey(pod.uid());
    }

    long silentSeconds(PodFact pod, long nowNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nowNanos - silentSinceNanos.getOrDefault(pod.uid(), nowNanos));
    }

    long disconnectedSeconds(PodFact pod, long nowNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nowNanos - disconnectedSinceNanos.getOrDefault(pod.uid(), nowNanos));
    }
}
