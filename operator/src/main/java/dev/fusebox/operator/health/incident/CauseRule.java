package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.incident.Finding.Kind;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what caused the failures of commands in one epoch. Pure; the order of its input does not matter.
 *
 * <p>Being earliest does not show a cause: a victim often ends sooner than the rank that took it down, and a bystander
 * may print a harmless traceback at any time. The first of these that exists is the cause:
 *
 * <ol>
 *   <li>a process that was killed by a signal, in a pod that was not lost;
 *   <li>a pod that was lost shortly before the first command failed;
 *   <li>a hang that was still reported when a rank that waited for it failed;
 *   <li>a process that ended for a reason other than a lost peer;
 *   <li>a pod whose loss was seen just after that failure;
 *   <li>the pod whose connections the victims lost;
 *   <li>any other pod that was lost in the epoch, or up to a grace period later without having told of the burn.
 * </ol>
 */
final class CauseRule {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** A pod that is told to end keeps its connections for its grace period, by default this long. */
    private static final long GRACE_NANOS = 30 * SECOND_NANOS;

    /** A verdict or a watch may show a loss this long after the errors that it caused. */
    static final long LATE_NANOS = 5 * SECOND_NANOS;

    /** Failures that are closer together have no known order, because errors and reports take time. */
    private static final long LEAD_NANOS = SECOND_NANOS;

    /** A process that is dying of an exception has closed its connections after this time. */
    private static final long DYING_NANOS = 2 * SECOND_NANOS;

    private static final int MAX_CHARGED = 32;

    /** A member of the epoch, whose pod may be gone. */
    record Member(String uid, String name, String address) {}

    /** The members that a report has named as hung, from the first such report until one that names none. */
    record NamedHang(List<String> uids, String because, long fromNanos, Optional<Long> untilNanos) {}

    private final List<CommandReport> reports;
    private final List<PodLoss> losses;
    private final Optional<Member> lostPeer;

    /** The earliest report that is more than a traceback, if there is one. */
    private final CommandReport earliest;

    private CauseRule(Collection<CommandReport> unordered, Collection<PodLoss> anyLosses, Collection<Member> members) {
        long origin = unordered.iterator().next().beganNanos();
        reports = unordered.stream()
                .sorted(Comparator.comparingLong((CommandReport report) -> report.beganNanos() - origin)
                        .thenComparing(CommandReport::name))
                .toList();
        losses = anyLosses.stream()
                .sorted(Comparator.comparingLong((PodLoss loss) -> loss.seenNanos() - origin)
                        .thenComparing(PodLoss::name))
                .toList();
        earliest = reports.stream()
                .filter(report -> !report.isOnlyPrinted())
                .findFirst()
                .orElse(reports.getFirst());
        lostPeer = lostPeer(reports, members);
    }

    /**
     * Returns the cause. There must be a report.
     *
     * @param heard the members that have reported the burn or a failure
     */
    static Finding find(
            Collection<CommandReport> reports,
            Collection<PodLoss> losses,
            Collection<Member> members,
            Predicate<String> heard,
            Optional<NamedHang> hang) {
        CauseRule rule = new CauseRule(reports, losses, members);
        return rule.killedProcess()
                .or(() -> rule.lostPod(rule::isJustBefore))
                .or(() -> hang.flatMap(rule::ofHang))
                .or(rule::failedProcess)
                .or(() -> rule.lostPod(rule::isNear))
                .or(() -> rule.lostPeer.map(rule::ofLostPeer))
                .or(() -> rule.lostPod(loss -> loss.seenNanos() - rule.earliest.beganNanos()
                        <= (heard.test(loss.uid()) ? LATE_NANOS : GRACE_NANOS)))
                .orElseGet(rule::withoutCause);
    }

    private Optional<Finding> killedProcess() {
        return first(report -> report.symptom() == Symptom.KILLED
                        && report.beganNanos() - earliest.beganNanos() <= LATE_NANOS
                        && losses.stream().noneMatch(loss -> loss.uid().equals(report.uid()) && isJustBefore(loss)))
                .map(this::ofCommand);
    }

    private boolean isJustBefore(PodLoss loss) {
        // A verdict takes seconds.
        boolean byVerdict = loss.kind() == PodLoss.Kind.DECLARED_FAILED;
        return isNear(loss) && (byVerdict || loss.seenNanos() - earliest.beganNanos() <= 0);
    }

    private boolean isNear(PodLoss loss) {
        long afterNanos = loss.seenNanos() - earliest.beganNanos();
        return afterNanos >= -GRACE_NANOS && afterNanos <= LATE_NANOS;
    }

    private Optional<Finding> lostPod(Predicate<PodLoss> counts) {
        return losses.stream()
                .filter(counts)
                .min(Comparator.comparing(loss -> !isLostPeer(loss.uid())))
                .map(CauseRule::ofLoss);
    }

    /** A timeout needs no known text. A slow member that fails by itself, as in a save, is an ordinary cause. */
    private Optional<Finding> ofHang(NamedHang hang) {
        boolean reported = earliest.beganNanos() - hang.fromNanos() >= 0
                && hang.untilNanos()
                        .filter(until -> earliest.beganNanos() - until > LEAD_NANOS)
                        .isEmpty();
        boolean failedItself = first(report -> report.isFatal()
                        && hang.uids().contains(report.uid())
                        && report.beganNanos() - earliest.beganNanos() < LEAD_NANOS)
                .isPresent();
        return Optional.of(new Finding(
                        Kind.HUNG, hang.uids(), Optional.empty(), Optional.of(earliest), false, hang.uids(), false))
                .filter(found -> reported && !failedItself);
    }

    private Optional<Finding> failedProcess() {
        return first(report -> report.isFatal() && isLostPeer(report.uid()))
                .filter(named -> first(CommandReport::isFatal)
                        .filter(other -> named.beganNanos() - other.beganNanos() >= DYING_NANOS)
                        .isEmpty())
                .map(this::ofCommand)
                .or(() -> first(CommandReport::isFatal).map(failed -> rival(failed)
                        .map(other -> unclear(failed, true, Optional.of(other)))
                        .orElseGet(() -> ofCommand(failed))));
    }

    /** Returns a report that explains the epoch as well as the first process that failed. */
    private Optional<CommandReport> rival(CommandReport failed) {
        return first(other -> other.isFatal()
                        && !other.uid().equals(failed.uid())
                        && other.beganNanos() - failed.beganNanos() < LEAD_NANOS
                        && !other.raisedSameAs(failed))
                .or(() -> failed.symptom() == Symptom.EXITED ? printedJustBefore(failed) : Optional.empty());
    }

    private Optional<CommandReport> printedJustBefore(CommandReport later) {
        return first(report -> report.isOnlyPrinted()
                && !report.uid().equals(later.uid())
                && later.beganNanos() - report.beganNanos() >= 0
                && later.beganNanos() - report.beganNanos() < DYING_NANOS);
    }

    private Finding ofLostPeer(Member peer) {
        Optional<PodLoss> loss = losses.stream()
                .filter(one -> one.uid().equals(peer.uid()) && one.seenNanos() - earliest.beganNanos() <= LATE_NANOS)
                .findFirst();
        List<String> uid = List.of(peer.uid());
        Optional<CommandReport> own = first(report -> report.uid().equals(peer.uid()));
        Optional<CommandReport> error = Optional.of(own.orElse(earliest));
        boolean settled = own.filter(CommandReport::acceptsCharge).isPresent();
        return loss.map(CauseRule::ofLoss)
                .orElse(new Finding(Kind.CONNECTIONS_CLOSED, uid, loss, error, own.isPresent(), uid, settled));
    }

    /** Only victims have ended. An exception just before them is shown as the likely cause. */
    private Finding withoutCause() {
        return printedJustBefore(earliest)
                .map(printed -> unclear(printed, true, Optional.of(earliest)))
                .orElseGet(() ->
                        unclear(earliest, false, first(other -> !other.uid().equals(earliest.uid()))));
    }

    /** An exception that several commands raise is the failure of each of them. */
    private Finding ofCommand(CommandReport failed) {
        List<String> charged = Stream.concat(Stream.of(failed), reports.stream().filter(failed::raisedSameAs))
                .map(CommandReport::uid)
                .distinct()
                .limit(MAX_CHARGED)
                .toList();
        List<String> uid = List.of(failed.uid());
        boolean settled = failed.acceptsCharge();
        return new Finding(Kind.COMMAND_FAILED, uid, Optional.empty(), Optional.of(failed), true, charged, settled);
    }

    private static Finding ofLoss(PodLoss loss) {
        return new Finding(
                Kind.POD_LOST, List.of(loss.uid()), Optional.of(loss), Optional.empty(), false, List.of(), true);
    }

    private static Finding unclear(CommandReport likely, boolean named, Optional<CommandReport> other) {
        List<String> both = other.map(one -> List.of(likely.uid(), one.uid())).orElse(List.of(likely.uid()));
        return new Finding(Kind.UNCLEAR, both, Optional.empty(), Optional.of(likely), named, List.of(), false);
    }

    /**
     * Follows the addresses in the victims' errors, from the earliest one to the pod that names no further pod. A pod
     * names itself if one of its own ranks has died. The last pod is no cause if it is a victim too, as of a timeout.
     * Pods that share an address, as on the host's network, cannot be told apart.
     */
    private static Optional<Member> lostPeer(List<CommandReport> reports, Collection<Member> members) {
        Map<String, List<Member>> byAddress = members.stream().collect(Collectors.groupingBy(Member::address));
        Map<String, Member> peers = new HashMap<>();
        reports.stream().filter(report -> report.symptom() == Symptom.LOST_PEER).forEach(report -> report.peerAddress()
                .map(byAddress::get)
                .filter(pods -> pods.size() == 1)
                .ifPresent(pods -> peers.put(report.uid(), pods.getFirst())));
        return reports.stream()
                .flatMap(
                        report -> Stream.ofNullable(peers.get(report.uid())).map(peer -> Map.entry(report.uid(), peer)))
                .findFirst()
                .map(edge -> follow(edge.getKey(), edge.getValue(), peers))
                .filter(last -> peers.containsKey(last.uid())
                        || reports.stream()
                                .noneMatch(report ->
                                        report.uid().equals(last.uid()) && report.symptom() == Symptom.LOST_PEER));
    }

    private static Member follow(String victim, Member peer, Map<String, Member> peers) {
        Set<String> visited = new HashSet<>(List.of(victim, peer.uid()));
        Member last = peer;
        for (Member next = peers.get(last.uid());
                next != null && visited.add(next.uid());
                next = peers.get(last.uid())) {
            last = next;
        }
        return last;
    }

    private boolean isLostPeer(String uid) {
        return lostPeer.filter(peer -> peer.uid().equals(uid)).isPresent();
    }

    private Optional<CommandReport> first(Predicate<CommandReport> matches) {
        return reports.stream().filter(matches).findFirst();
    }
}
