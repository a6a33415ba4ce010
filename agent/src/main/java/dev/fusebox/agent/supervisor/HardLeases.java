package dev.fusebox.agent.supervisor;

import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the hard leases of this pod's commands renewed: by witnesses while the epoch lasts, and otherwise by the
 * operator. See docs/develop/fence.md. It has no timer while no command needs a hard lease. On the loop's thread.
 */
public final class HardLeases {
    private static final long TICK_NANOS = Nanos.ofMillis(1_000);
    /** Witnesses that answer are asked at every second tick. */
    private static final long ASK_PEERS_NANOS = Nanos.ofMillis(1_500);
    /** The operator is asked too once the witnesses have confirmed nothing for this long. */
    private static final long ASK_OPERATOR_NANOS = Nanos.ofMillis(4_500);

    private static final long NO_CONTACT = Long.MIN_VALUE;

    private final Supervision.Environment environment;
    private final Supervisors supervisors;
    private final Map<GroupEpoch, Lease> leases = new LinkedHashMap<>();
    private Runnable cancelTick = () -> {};

    private static final class Lease {
        /** 0 if the roster asks for none. */
        private final int milliseconds;

        private final long sinceNanos;
        private long operatorContactNanos = NO_CONTACT;

        Lease(int milliseconds, long sinceNanos) {
            this.milliseconds = milliseconds;
            this.sinceNanos = sinceNanos;
        }
    }

    HardLeases(Supervision.Environment environment, Supervisors supervisors) {
        this.environment = environment;
        this.supervisors = supervisors;
    }

    /** Begins the epoch's hard lease, or lifts it for 0. A lease keeps its length, because the operator counts on it. */
    public void onRoster(Roster roster, int milliseconds) {
        GroupEpoch epoch = roster.groupEpoch();
        if (status(epoch)
                .filter(known -> known.roster().revision() > roster.revision())
                .isPresent()) {
            return;
        }
        forgetUnused();
        Lease before = leases.get(epoch);
        if (before == null || before.milliseconds == 0 || milliseconds == 0) {
            leases.put(epoch, new Lease(milliseconds, environment.nowNanos()));
        }
        askNow();
    }

    public void onConfirmed(GroupEpoch epoch, long sentNanos) {
        Lease lease = leases.get(epoch);
        if (lease != null && sentNanos <= environment.nowNanos()) {
            lease.operatorContactNanos = Math.max(lease.operatorContactNanos, sentNanos);
        }
    }

    /** A restarted agent learns of a lease from the supervisor that holds it, so it needs no operator. */
    void supervisorsChanged() {
        for (SupervisorState one : supervisors.all()) {
            if (one.hardLeaseMilliseconds() > 0) {
                one.runsIn().filter(epoch -> !leases.containsKey(epoch)).ifPresent(epoch -> {
                    forgetUnused();
                    leases.put(epoch, new Lease(one.hardLeaseMilliseconds(), environment.nowNanos()));
                });
            }
        }
        askNow();
    }

    /** Returns the lease for a supervisor whose request arrived at that time. It begins with the first contact. */
    HardLease of(SupervisorState supervisor, long requestNanos) {
        Optional<GroupEpoch> epoch = supervisor.runsIn();
        Lease lease = epoch.map(leases::get).orElse(null);
        if (lease == null || lease.milliseconds == 0) {
            return HardLease.NONE;
        }
        long contactNanos = Math.max(peerContactNanos(epoch.orElseThrow(), lease), lease.operatorContactNanos);
        if (contactNanos == NO_CONTACT) {
            return new HardLease(supervisor.hardLeaseMilliseconds(), 0);
        }
        long endNanos = contactNanos + Nanos.ofMillis(lease.milliseconds);
        return new HardLease(lease.milliseconds, Nanos.toMillis(Math.max(0, endNanos - requestNanos)));
    }

    /** Returns whether the supervisor's command needs a hard lease for its start, and no contact gives it one yet. */
    boolean holdsUpStart(SupervisorState supervisor, long requestNanos) {
        return supervisor.hardLeaseMilliseconds() == 0
                && supervisor
                        .runsIn()
                        .map(leases::get)
                        .filter(lease -> lease.milliseconds > 0)
                        .isPresent()
                && of(supervisor, requestNanos).endMilliseconds() == 0;
    }

    private void forgetUnused() {
        Map<String, Long> current = new HashMap<>();
        environment
                .epochs()
                .forEach(one -> current.put(one.roster().groupEpoch().group(), one.epoch()));
        leases.keySet()
                .removeIf(epoch -> !runs(epoch) && epoch.epoch() < current.getOrDefault(epoch.group(), Long.MAX_VALUE));
    }

    /** The witnesses must learn of a new revision or holder at once, or their last answers prove nothing. */
    private void askNow() {
        if (leases.values().stream().anyMatch(lease -> lease.milliseconds > 0)) {
            cancelTick.run();
            cancelTick = environment.scheduler().after(0, () -> tick(true));
        }
    }

    private void tick(boolean changed) {
        List<Map.Entry<GroupEpoch, Lease>> needed = leases.entrySet().stream()
                .filter(one -> one.getValue().milliseconds > 0 && isNeeded(one.getKey()))
                .toList();
        if (!needed.isEmpty()) {
            cancelTick = environment.scheduler().after(TICK_NANOS, () -> tick(false));
        }
        List<ContactRequest> requests = new ArrayList<>();
        needed.forEach(one -> ask(one.getKey(), one.getValue(), changed).ifPresent(requests::add));
        if (!requests.isEmpty()) {
            environment.askOperator(requests);
        }
    }

    /** Asks the witnesses if that is due, and returns the request for the operator if that is. */
    private Optional<ContactRequest> ask(GroupEpoch epoch, Lease lease, boolean changed) {
        long nowNanos = environment.nowNanos();
        long peersNanos = peerContactNanos(epoch, lease);
        int held = heldMilliseconds(epoch);
        boolean over = isOver(epoch);
        if (!over && (changed || peersNanos < nowNanos - ASK_PEERS_NANOS)) {
            environment.accept(new Input.ContactWanted(epoch, held));
        }
        boolean begun = held > 0
                || peersNanos != NO_CONTACT
                || lease.operatorContactNanos != NO_CONTACT
                || (isIntact(epoch) && lease.sinceNanos < nowNanos - ASK_OPERATOR_NANOS);
        return (over || (begun && peersNanos < nowNanos - ASK_OPERATOR_NANOS))
                ? Optional.of(ContactRequest.newBuilder()
                        .setGroupEpoch(GroupCodec.encode(epoch))
                        .setSentNanos(nowNanos)
                        .setHeldMilliseconds(held)
                        .setEpochOver(over)
                        .build())
                : Optional.empty();
    }

    /** A contact from before a lease was lifted would end the next one at once. */
    private long peerContactNanos(GroupEpoch epoch, Lease lease) {
        long contactNanos = environment.peerContactNanos(epoch);
        return contactNanos >= lease.sinceNanos ? contactNanos : NO_CONTACT;
    }

    /** Returns the lease that every supervisor of the group holds in that epoch; 0 if one holds none. */
    private int heldMilliseconds(GroupEpoch epoch) {
        return supervisors.all().stream()
                .filter(one -> one.isOf(epoch.group()) && one.state() != State.ENDED)
                .mapToInt(one -> one.runsIn().equals(Optional.of(epoch)) ? one.hardLeaseMilliseconds() : 0)
                .min()
                .orElse(0);
    }

    private boolean isNeeded(GroupEpoch epoch) {
        return runs(epoch) || (!isOver(epoch) && supervisors.all().stream().anyMatch(one -> one.isOf(epoch.group())));
    }

    private boolean runs(GroupEpoch epoch) {
        return supervisors.all().stream().anyMatch(one -> one.runsIn().equals(Optional.of(epoch)));
    }

    private boolean isIntact(GroupEpoch epoch) {
        return status(epoch).filter(now -> now.fuse() == FuseState.INTACT).isPresent();
    }

    private boolean isOver(GroupEpoch epoch) {
        return status(epoch).filter(now -> now.fuse() != FuseState.BURNT).isEmpty();
    }

    private Optional<EpochStatus> status(GroupEpoch epoch) {
        return environment.epochs().stream()
                .filter(status -> status.roster().groupEpoch().equals(epoch))
                .findFirst();
    }
}
