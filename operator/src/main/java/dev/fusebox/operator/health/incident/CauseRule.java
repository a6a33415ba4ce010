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
 * Finds the pod that caused a distributed job's failure, when the commands of several pods have failed in one epoch.
 * Users see the result as the cause of the incident, and only the pod at fault uses up one of the restarts that its
 * command is allowed ({@code fusebox-run --restarts}). Pure; the order of its input does not matter.
 *
 * <p>When one of the job's processes (ranks) dies, the others soon fail with errors such as "connection closed by
 * peer". They are called victims. The earliest error is often not the cause: a victim can end sooner than the rank that
 * took it down, and a healthy rank may print a harmless traceback at any time. So the first of these that exists is the
 * cause:
 *
 * <ol>
 *   <li>a process that was killed by a signal, at most 5 s after the first failure of a command, unless its pod had
 *       just been lost (deleted, evicted, failed, or declared failed by its peers);
 *   <li>a pod that was lost shortly before the first command failed;
 *   <li>a member that the agents still reported as hung when a rank that waited for it failed;
 *   <li>a process that ended, and is no victim;
 *   <li>a pod whose loss the operator saw just after the first command failed;
 *   <li>the pod to which the addresses in the victims' errors lead;
 *   <li>a pod that was lost at any earlier time in the epoch, or one that has not reported the epoch's end and was lost
 *       up to 30 s after the first command failed.
 * </ol>
 *
 * <p>Otherwise the cause is unclear. docs/develop/incidents.md has these rules as a table.
 */
final class CauseRule {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /**
     * Kubernetes' default grace period. A deleted pod may keep its connections for this long, so its deletion can
     * precede the errors of its peers by this much.
     */
    private static final long GRACE_NANOS = 30 * SECOND_NANOS;

    /**
     * The peers' failure detection or the operator's watch of pods may show a pod's loss this long after the errors
     * that the loss caused.
     */
    private static final long LATE_LOSS_NANOS = 5 * SECOND_NANOS;

    /**
     * When a member has not even reported the epoch's end, its loss may take this long to show, as on a starved node.
     */
    private static final long SILENT_LOSS_NANOS = 30 * SECOND_NANOS;

    /**
     * A kill by a signal still counts as the cause if it is dated up to this long after the first failure, because
     * victims can be noticed sooner than the process that took them down.
     */
    private static final long LATE_KILL_NANOS = 5 * SECOND_NANOS;

    /** Two events that are closer together than this have no known order, because errors and reports take time. */
    static final long SIMULTANEOUS_NANOS = SECOND_NANOS;

    /**
     * A process that is dying of an exception has closed its connections after this time. So errors that the exception
     * causes in other ranks follow it within this time.
     */
    private static final long DYING_NANOS = 2 * SECOND_NANOS;

    /** The most pods at fault that fit into the message that tells the agents the cause. */
    private static final int MAX_PODS_AT_FAULT = 32;

    /** A member of the epoch, whose pod may be gone. */
    record Member(String uid, String name, String address) {}

    /**
     * A hang for which the agents have named the members that the rest of the job waits for.
     *
     * @param because the agents' evidence, as text for users
     * @param fromNanos when the first report named these members
     * @param untilNanos when a report first named no member; empty while the hang lasts
     */
    record NamedHang(List<String> uids, String because, long fromNanos, Optional<Long> untilNanos) {}

    private final List<CommandReport> reports;
    private final List<PodLoss> losses;
    private final Predicate<PodLoss> cameAfterBurn;
    /** The pod to which the addresses in the victims' errors lead, if there is one. */
    private final Optional<Member> lostPeer;

    /**
     * The first failure of a command. A traceback that a command survived may be harmless, so it is used only if there
     * is nothing else.
     */
    private final CommandReport earliest;

    private CauseRule(
            Collection<CommandReport> unordered,
            Collection<PodLoss> anyLosses,
            Collection<Member> members,
            Predicate<PodLoss> cameAfterBurn) {
        this.cameAfterBurn = cameAfterBurn;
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
     * Applies the rules in the order of the class comment.
     *
     * @param reports the failures of commands; at least one
     * @param hasReported tells by UID whether a member has reported the epoch's end, or a failure of its command
     * @param cameAfterBurn tells whether the lost pod had heard of the epoch's end from a peer
     */
    static Finding find(
            Collection<CommandReport> reports,
            Collection<PodLoss> losses,
            Collection<Member> members,
            Predicate<String> hasReported,
            Predicate<PodLoss> cameAfterBurn,
            Optional<NamedHang> hang) {
        CauseRule rule = new CauseRule(reports, losses, members, cameAfterBurn);
        return rule.killedProcess()
                .or(() -> rule.lostPod(rule::isJustBefore))
                .or(() -> hang.flatMap(rule::ofHang))
                .or(rule::failedProcess)
                .or(() -> rule.lostPod(rule::isNear))
                .or(() -> rule.lostPeer.map(rule::ofLostPeer))
                .or(() -> rule.lostPod(loss -> loss.seenNanos() - rule.earliest.beganNanos()
                        <= (hasReported.test(loss.uid()) ? LATE_LOSS_NANOS : SILENT_LOSS_NANOS)))
                .orElseGet(rule::withoutCause);
    }

    /** When a pod had just been lost, a kill of one of its processes is ignored, because the loss explains the kill. */
    private Optional<Finding> killedProcess() {
        return first(report -> report.symptom() == Symptom.KILLED
                        && report.beganNanos() - earliest.beganNanos() <= LATE_KILL_NANOS
                        && losses.stream().noneMatch(loss -> loss.uid().equals(report.uid()) && isJustBefore(loss)))
                .map(this::ofCommand);
    }

    private boolean isJustBefore(PodLoss loss) {
        // When peers have declared the pod failed, the loss counts as earlier even if it was seen just after the first
        // error, because the peers need seconds to agree. That does not hold for a pod that has heard of the error.
        boolean byVerdict = loss.kind() == PodLoss.Kind.DECLARED_FAILED && !cameAfterBurn.test(loss);
        return isNear(loss) && (byVerdict || loss.seenNanos() - earliest.beganNanos() <= 0);
    }

    private boolean isNear(PodLoss loss) {
        long afterNanos = loss.seenNanos() - earliest.beganNanos();
        return afterNanos >= -GRACE_NANOS && afterNanos <= LATE_LOSS_NANOS;
    }

    /** Chooses among the matching losses: that of the pod which the victims' errors name, or else the earliest. */
    private Optional<Finding> lostPod(Predicate<PodLoss> counts) {
        return losses.stream()
                .filter(counts)
                .min(Comparator.comparing(loss -> !isLostPeer(loss.uid())))
                .map(CauseRule::ofLoss);
    }

    /**
     * When a command fails while a member is reported as hung, the hung member is the cause, whatever the error says.
     * So a timeout need not have a text that Fusebox knows. The exception is a member that only seemed hung, as while
     * it saved a checkpoint, and whose own command failed first. Its error is then judged like that of any other failed
     * process.
     */
    private Optional<Finding> ofHang(NamedHang hang) {
        boolean reported = earliest.beganNanos() - hang.fromNanos() >= 0
                && hang.untilNanos()
                        .filter(until -> earliest.beganNanos() - until > SIMULTANEOUS_NANOS)
                        .isEmpty();
        boolean failedItself = first(report -> report.isFatal()
                        && hang.uids().contains(report.uid())
                        && report.beganNanos() - earliest.beganNanos() < SIMULTANEOUS_NANOS)
                .isPresent();
        return Optional.of(new Finding(
                        Kind.HUNG, hang.uids(), Optional.empty(), Optional.of(earliest), false, hang.uids(), false))
                .filter(found -> reported && !failedItself);
    }

    /**
     * Chooses among the processes that ended and are no victims. The one that the victims' errors name is the cause,
     * unless another ended at least {@link #DYING_NANOS} before it, too early to be its consequence. Otherwise the
     * earliest is, unless a {@link #rival} makes the cause unclear.
     */
    private Optional<Finding> failedProcess() {
        return first(report -> report.isFatal() && isLostPeer(report.uid()))
                .filter(named -> first(CommandReport::isFatal)
                        .filter(other -> named.beganNanos() - other.beganNanos() >= DYING_NANOS)
                        .isEmpty())
                .map(this::ofCommand)
                .or(() -> first(CommandReport::isFatal)
                        .map(failed -> rival(failed)
                                .map(other -> unclear(failed, true, Optional.of(other)))
                                .orElseGet(() -> ofCommand(failed))));
    }

    /**
     * Returns a report of another pod that explains the epoch's end as well as {@code failed} does: a different error
     * at the same time, or, when {@code failed} exited without a reason, an exception printed just before.
     */
    private Optional<CommandReport> rival(CommandReport failed) {
        return first(other -> other.isFatal()
                        && !other.uid().equals(failed.uid())
                        && other.beganNanos() - failed.beganNanos() < SIMULTANEOUS_NANOS
                        && !other.raisedSameAs(failed))
                .or(() -> failed.symptom() == Symptom.EXITED ? printedJustBefore(failed) : Optional.empty());
    }

    private Optional<CommandReport> printedJustBefore(CommandReport later) {
        return first(report -> report.isOnlyPrinted()
                && !report.uid().equals(later.uid())
                && later.beganNanos() - report.beganNanos() >= 0
                && later.beganNanos() - report.beganNanos() < DYING_NANOS);
    }

    /**
     * When the pod that the victims name was lost, its loss is the cause. Otherwise its own error, if it has reported
     * one, is shown as the error that caused the others.
     */
    private Finding ofLostPeer(Member peer) {
        Optional<PodLoss> loss = losses.stream()
                .filter(one ->
                        one.uid().equals(peer.uid()) && one.seenNanos() - earliest.beganNanos() <= LATE_LOSS_NANOS)
                .findFirst();
        List<String> uid = List.of(peer.uid());
        Optional<CommandReport> own = first(report -> report.uid().equals(peer.uid()));
        Optional<CommandReport> error = Optional.of(own.orElse(earliest));
        return loss.map(CauseRule::ofLoss)
                .orElse(new Finding(Kind.CONNECTIONS_CLOSED, uid, loss, error, own.isPresent(), uid, own.isPresent()));
    }

    /**
     * When only victims have ended, the cause is unclear. An exception that another pod printed just before their
     * errors is shown as the likely cause.
     */
    private Finding withoutCause() {
        return printedJustBefore(earliest)
                .map(printed -> unclear(printed, true, Optional.of(earliest)))
                .orElseGet(() ->
                        unclear(earliest, false, first(other -> !other.uid().equals(earliest.uid()))));
    }

    /** Names the command as the cause. All pods whose commands have raised the same exception are at fault too. */
    private Finding ofCommand(CommandReport failed) {
        List<String> atFault = Stream.concat(Stream.of(failed), reports.stream().filter(failed::raisedSameAs))
                .map(CommandReport::uid)
                .distinct()
                .limit(MAX_PODS_AT_FAULT)
                .toList();
        List<String> uid = List.of(failed.uid());
        return new Finding(Kind.COMMAND_FAILED, uid, Optional.empty(), Optional.of(failed), true, atFault, true);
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
     * Finds the pod whose closed connections started the chain of errors. Each victim's error may name the address of
     * the peer that it lost. The search follows these addresses from the earliest victim to a pod that names no further
     * pod. A pod names itself if one of its own ranks has died.
     *
     * <p>When the last pod is itself a victim that names no known peer, as after a timeout, there is no result, because
     * the chain may go on to an unknown pod. An address that several pods share, as on the host's network, is ignored,
     * because it does not identify a pod.
     */
    private static Optional<Member> lostPeer(List<CommandReport> reports, Collection<Member> members) {
        Map<String, List<Member>> byAddress = members.stream().collect(Collectors.groupingBy(Member::address));
        Map<String, Member> peers = new HashMap<>();
        reports.stream()
                .filter(report -> report.symptom() == Symptom.LOST_PEER)
                .forEach(report -> report.peerAddress()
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
