package dev.fusebox.core.fuse;

import dev.fusebox.core.overlay.StableHash;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The fuses of one member, for all epochs of all its groups. Decides when a fuse forms or burns, interprets the epoch
 * lists of peers, and orders the effects on the disk, the application and the peers (after FUSE: Dunagan et al.,
 * Lightweight Guaranteed Distributed Failure Notification, OSDI 2004).
 *
 * <p>The table has no timers, links or detectors: the caller reports timeouts and advertisements, and chooses the
 * receivers of burns. That keeps the state small; {@link #copy} and {@link #equals} make it a value that a model
 * checker can explore. Times are used only to expire tombstones. Not thread-safe.
 *
 * <p>A known epoch is current (it has an {@link EpochFuse}), retired (removed without a burn, and still advertised for
 * a while so that peers do not mistake its absence for a burn), or recently burnt (a tombstone). A peer that advertises
 * a burnt epoch is sent the burn.
 */
public final class FuseTable {
    /** Maximum number of epochs in an advertisement; more than any two members share. */
    public static final int MAX_ADVERTISED = 64;

    private final MemberId self;
    private final Map<String, EpochFuse> inForce = new TreeMap<>();
    private final Map<String, Roster> retired = new TreeMap<>();
    private final EpochTombstones tombstones;

    /** For each peer and each epoch that is not burnt, the session in which the peer last advertised the epoch. */
    private final Map<MemberId, Map<GroupEpoch, Session>> advertisedBy = new TreeMap<>();

    /** Caches the last digest and its input: every heartbeat needs a digest, and the input rarely changes. */
    private List<GroupEpoch> lastDigested = List.of();

    private long lastDigest = StableHash.of();

    private FuseTable(MemberId self, EpochTombstones tombstones) {
        this.self = self;
        this.tombstones = tombstones;
    }

    /** Creates an empty table. */
    public FuseTable(MemberId self) {
        this(self, new EpochTombstones());
    }

    /** Returns an equal copy that shares no mutable state with this table. */
    public FuseTable copy() {
        return copy(cause -> cause);
    }

    /** Returns a copy with every cause mapped, for callers that only care whether there is a cause. */
    public FuseTable copy(UnaryOperator<BurnCause> causes) {
        FuseTable copy = new FuseTable(self, tombstones.copy());
        inForce.forEach((group, fuse) -> copy.inForce.put(group, fuse.copy(causes)));
        copy.retired.putAll(retired);
        advertisedBy.forEach((peer, advertised) -> copy.advertisedBy.put(peer, new HashMap<>(advertised)));
        return copy;
    }

    // ---- queries ----

    /** Returns the fuse of the group's current epoch. */
    public Optional<EpochFuse> fuse(String group) {
        return Optional.ofNullable(inForce.get(group));
    }

    /** Returns the fuse of the epoch, if the epoch is current. */
    public Optional<EpochFuse> fuse(GroupEpoch groupEpoch) {
        return fuse(groupEpoch.group()).filter(p -> p.groupEpoch().equals(groupEpoch));
    }

    /** Returns whether any epoch is being revalidated. If so, advertisements are marked as unsure. */
    public boolean inDoubt() {
        return inForce.values().stream().anyMatch(EpochFuse::inDoubt);
    }

    /** Returns whether an epoch shared with the peer is being revalidated. If so, the peer must get no heartbeats. */
    public boolean inDoubtWith(MemberId peer) {
        for (EpochFuse fuse : inForce.values()) {
            if (fuse.inDoubt() && fuse.contains(peer)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the rosters of groups that were removed without a burn. */
    public Collection<Roster> retired() {
        return retired.values();
    }

    /** Returns the state that must survive a restart. */
    public PersistedEpochs persisted() {
        List<PersistedEpochs.PersistedEpoch> epochs = inForce.values().stream()
                .map(p -> new PersistedEpochs.PersistedEpoch(p.roster(), p.state(), p.cause()))
                .toList();
        return new PersistedEpochs(epochs, tombstones.all());
    }

    /** Returns whether the epoch has burnt here, or a later epoch of its group has begun. */
    public boolean isOver(GroupEpoch groupEpoch) {
        return tombstones.contains(groupEpoch)
                || fuse(groupEpoch.group())
                        .filter(fuse -> fuse.groupEpoch().epoch() > groupEpoch.epoch())
                        .isPresent();
    }

    /** Returns the epochs to advertise to the peer: those that both share and that are not burnt here. */
    public List<AdvertisedEpoch> advertisedTo(MemberId peer) {
        return sharedWith(peer).stream().map(this::advertised).toList();
    }

    private AdvertisedEpoch advertised(GroupEpoch groupEpoch) {
        Optional<EpochFuse> fuse = fuse(groupEpoch);
        Roster roster =
                fuse.map(EpochFuse::roster).orElseGet(() -> Objects.requireNonNull(retired.get(groupEpoch.group())));
        return new AdvertisedEpoch(
                groupEpoch, roster.revision(), fuse.filter(EpochFuse::persisted).isPresent());
    }

    /**
     * Returns the names of the epochs advertised to the peer, sorted. Retired epochs get only the room that is left,
     * because omitting a current epoch burns it.
     */
    public List<GroupEpoch> sharedWith(MemberId peer) {
        List<GroupEpoch> shared = new ArrayList<>(inForce.size());
        for (EpochFuse fuse : inForce.values()) {
            if (!fuse.isBurnt() && fuse.contains(peer) && shared.size() < MAX_ADVERTISED) {
                shared.add(fuse.groupEpoch());
            }
        }
        for (Roster roster : retired.values()) {
            if (roster.contains(peer) && shared.size() < MAX_ADVERTISED) {
                shared.add(roster.groupEpoch());
            }
        }
        Collections.sort(shared);
        return shared;
    }

    /** Returns a hash of the epochs advertised to the peer. */
    public long digestFor(MemberId peer) {
        List<GroupEpoch> advertised = sharedWith(peer);
        if (!advertised.equals(lastDigested)) {
            lastDigested = advertised;
            lastDigest = StableHash.of(advertised.toArray());
        }
        return lastDigest;
    }

    // ---- start, stalls and rosters ----

    /**
     * Restores persisted state. The member may have missed a burn while it was down, so each epoch must be revalidated.
     * Call once, before any other update.
     */
    public void restored(PersistedEpochs kept, LongSupplier nonces, long nowNanos) {
        kept.tombstones().forEach(t -> tombstones.add(t, nowNanos));
        for (PersistedEpochs.PersistedEpoch epoch : kept.epochs()) {
            inForce.put(
                    epoch.roster().groupEpoch().group(),
                    new EpochFuse(self, epoch.roster(), epoch.state(), epoch.cause(), true));
        }
        stalled(nonces);
    }

    /** Starts revalidation of every epoch that is not burnt, after a stall. Each gets a fresh nonce other than 0. */
    public void stalled(LongSupplier nonces) {
        inForce.values().stream().filter(p -> !p.isBurnt()).forEach(p -> p.doubt(nonces.getAsLong()));
    }

    /** Applies a roster from the operator or a file. A later epoch ends the previous one; a burnt epoch is rejected. */
    public List<FuseEffect> rosterReceived(Roster roster, long nowNanos) {
        GroupEpoch groupEpoch = roster.groupEpoch();
        Optional<EpochFuse> known = fuse(groupEpoch.group());
        if (known.isPresent() && !roster.isNewerThan(known.get().roster())) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.STALE));
        }
        if (tombstones.contains(groupEpoch)) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
        }
        if (roster.member(self).isEmpty()) {
            return retire(groupEpoch.group(), "no longer a member");
        }
        List<FuseEffect> effects = new ArrayList<>();
        boolean revision = known.filter(p -> p.groupEpoch().equals(groupEpoch)).isPresent();
        if (revision) {
            known.get().revise(roster);
        } else {
            String why = "epoch " + groupEpoch.epoch() + " has begun";
            known.ifPresent(old -> effects.addAll(
                    burn(old.groupEpoch(), BurnCause.of(BurnCause.Kind.TOMBSTONE, List.of(), self, why), nowNanos)));
            begin(roster);
        }
        effects.add(new FuseEffect.RosterApplied(roster, !revision));
        effects.add(new FuseEffect.Persist(persisted()));
        effects.add(new FuseEffect.NotifyAcknowledged(groupEpoch, roster.revision()));
        effects.add(new FuseEffect.AdvertiseToAll(groupEpoch));
        return effects;
    }

    private void begin(Roster roster) {
        GroupEpoch groupEpoch = roster.groupEpoch();
        retired.remove(groupEpoch.group());
        inForce.put(groupEpoch.group(), new EpochFuse(self, roster, FuseState.FORMING, Optional.empty(), false));
        advertisedBy.values().forEach(advertised -> advertised.keySet().removeIf(e -> fuse(e).isEmpty()));
    }

    /** Retires a deleted group, without a burn. */
    public List<FuseEffect> groupRemoved(String group) {
        return retire(group, "group removed");
    }

    private List<FuseEffect> retire(String group, String reason) {
        EpochFuse gone = inForce.remove(group);
        if (gone == null) {
            return List.of();
        }
        if (!gone.isBurnt()) {
            retired.put(group, gone.roster());
        }
        return List.of(new FuseEffect.Retired(gone.groupEpoch(), reason), new FuseEffect.Persist(persisted()));
    }

    /** Stops advertising a retired group. Call when all peers have had time to learn of the removal. */
    public void forgetRetired(String group) {
        retired.remove(group);
    }

    /** Forgets the advertisements of all peers except these. */
    public void retainPeers(Set<MemberId> peers) {
        advertisedBy.keySet().retainAll(peers);
    }

    // ---- input from peers ----

    /** Records that the member acknowledged the epoch, as reported by itself or by another peer. */
    public void acknowledged(GroupEpoch groupEpoch, MemberId member) {
        fuse(groupEpoch).ifPresent(p -> p.acknowledge(member));
    }

    /**
     * Records a planned leave: forming no longer waits for the member, and its advertisements may omit the epoch.
     *
     * @return whether the leave is new
     */
    public boolean left(GroupEpoch groupEpoch, MemberId member) {
        return fuse(groupEpoch).filter(p -> p.leave(member)).isPresent();
    }

    /**
     * Cancels a leave, because the member is back or its exit was not planned. Returns whether a leave was recorded.
     */
    public boolean returned(GroupEpoch groupEpoch, MemberId member) {
        return fuse(groupEpoch).filter(p -> p.comeBack(member)).isPresent();
    }

    /** Forgets the leave and the advertisements of a member that joins the epoch for a second time. */
    public void rejoins(GroupEpoch groupEpoch, MemberId member) {
        returned(groupEpoch, member);
        Optional.ofNullable(advertisedBy.get(member)).ifPresent(advertised -> advertised.remove(groupEpoch));
    }

    /**
     * Processes a peer's advertisement. An epoch burns if the peer advertised it before and now omits it, or advertises
     * it in a new session without having persisted it: the peer cannot know what it missed. An epoch that burnt here is
     * answered with the burn. Entries for groups that the peer is not in change nothing.
     *
     * @param session the peer's session on the stream that carried the list
     */
    public List<FuseEffect> onAdvertisement(MemberId peer, Session session, EpochAdvertisement list, long nowNanos) {
        List<FuseEffect> effects = new ArrayList<>();
        Map<GroupEpoch, AdvertisedEpoch> entries = new TreeMap<>();
        list.epochs().forEach(e -> entries.put(e.groupEpoch(), e));
        List<EpochFuse> common =
                inForce.values().stream().filter(fuse -> fuse.contains(peer)).toList();
        for (EpochFuse fuse : common) {
            Optional<AdvertisedEpoch> entry = Optional.ofNullable(entries.remove(fuse.groupEpoch()));
            if (fuse.isBurnt()) {
                entry.ifPresent(e -> effects.add(answer(peer, fuse.groupEpoch(), fuse.cause())));
            } else if (entry.isEmpty() ? lacks(fuse, peer) : lostInRestart(fuse, peer, session, entry.get())) {
                effects.addAll(burn(fuse.groupEpoch(), lostBy(peer), nowNanos));
            } else if (entry.isPresent()) {
                advertisedBy.computeIfAbsent(peer, p -> new HashMap<>()).put(fuse.groupEpoch(), session);
                fuse.confirmed(peer, list.unsure(), list.nonce());
                fuse.acknowledge(peer);
                effects.add(new FuseEffect.PeerAcknowledged(peer, entry.get()));
            }
        }
        for (GroupEpoch unknown : entries.keySet()) {
            if (tombstones.contains(unknown)) {
                effects.add(answer(peer, unknown, Optional.empty()));
            }
        }
        if (list.reply()) {
            effects.add(advertise(peer, false, list.nonce()));
        }
        return effects;
    }

    /**
     * Returns whether omitting the epoch means that the peer lost it. A peer that never advertised the epoch is still
     * forming, and a peer that left may forget it.
     */
    private boolean lacks(EpochFuse fuse, MemberId peer) {
        return advertisedSession(fuse, peer).isPresent() && !fuse.hasLeft(peer);
    }

    private boolean lostInRestart(EpochFuse fuse, MemberId peer, Session session, AdvertisedEpoch entry) {
        return !entry.kept()
                && advertisedSession(fuse, peer).filter(s -> !s.equals(session)).isPresent();
    }

    private Optional<Session> advertisedSession(EpochFuse fuse, MemberId peer) {
        return Optional.ofNullable(advertisedBy.getOrDefault(peer, Map.of()).get(fuse.groupEpoch()));
    }

    private BurnCause lostBy(MemberId peer) {
        return BurnCause.of(BurnCause.Kind.EPOCH_LOST, List.of(peer), self, "its agent no longer knows the epoch");
    }

    private FuseEffect.Answer answer(MemberId peer, GroupEpoch groupEpoch, Optional<BurnCause> cause) {
        return new FuseEffect.Answer(peer, groupEpoch, cause.orElseGet(() -> burntEarlier(self, groupEpoch)));
    }

    private static BurnCause burntEarlier(MemberId origin, GroupEpoch groupEpoch) {
        return BurnCause.of(
                BurnCause.Kind.TOMBSTONE,
                List.of(),
                origin,
                "epoch " + groupEpoch.epoch() + " had already burnt; the cause is no longer known");
    }

    /** Processes a peer's statement that the epoch is over, as a burn without a known cause. */
    public List<FuseEffect> onPeerTombstone(MemberId peer, GroupEpoch groupEpoch, long nowNanos) {
        return onPeerBurn(peer, groupEpoch, burntEarlier(peer, groupEpoch), nowNanos);
    }

    /** Processes a burn from a peer. Only a current epoch can burn. */
    public List<FuseEffect> onPeerBurn(MemberId peer, GroupEpoch groupEpoch, BurnCause cause, long nowNanos) {
        Optional<EpochFuse> fuse = fuse(groupEpoch.group());
        if (fuse.isEmpty()) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.UNKNOWN_GROUP));
        }
        if (!fuse.get().contains(peer)) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.STRANGER));
        }
        // For a later epoch the roster is still in flight; the exchange of epoch lists will reveal the burn.
        return fuse.get().groupEpoch().equals(groupEpoch)
                ? burn(groupEpoch, cause, nowNanos)
                : List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
    }

    /** Returns the effect that advertises this member's epochs to the peer. */
    public FuseEffect.Advertise advertise(MemberId peer, boolean reply, long nonce) {
        return new FuseEffect.Advertise(peer, new EpochAdvertisement(advertisedTo(peer), reply, inDoubt(), nonce));
    }

    // ---- changes of the fuse state ----

    /**
     * Burns the fuse after a verdict, a signal or isolation. The burn is persisted, notified and forwarded, in this
     * order and only once.
     */
    public List<FuseEffect> burn(GroupEpoch groupEpoch, BurnCause cause, long nowNanos) {
        if (fuse(groupEpoch).filter(p -> p.burn(cause)).isEmpty()) {
            return List.of();
        }
        tombstones.add(groupEpoch, nowNanos);
        advertisedBy.values().forEach(advertised -> advertised.remove(groupEpoch));
        advertisedBy.values().removeIf(Map::isEmpty);
        return List.of(
                new FuseEffect.Persist(persisted()),
                new FuseEffect.NotifyBurnt(groupEpoch, cause),
                new FuseEffect.ForwardBurn(groupEpoch, cause));
    }

    /**
     * Makes the fuse intact once all members have acknowledged and the epoch is not in doubt. There is no timeout:
     * waiting for a member is not a failure.
     */
    public List<FuseEffect> form(GroupEpoch groupEpoch) {
        return fuse(groupEpoch)
                .filter(EpochFuse::form)
                .map(fuse -> List.<FuseEffect>of(
                        new FuseEffect.Persist(persisted()),
                        new FuseEffect.NotifyIntact(groupEpoch, fuse.roster().revision())))
                .orElse(List.of());
    }

    /**
     * Ends the revalidation of an epoch if all peers that can answer are revalidating too.
     *
     * @param askable peers in the roster that have not left and were not declared failed
     * @param timedOut whether to stop waiting for peers that have not answered
     */
    public void settle(GroupEpoch groupEpoch, Collection<MemberId> askable, boolean timedOut) {
        fuse(groupEpoch).ifPresent(p -> p.settle(askable, timedOut));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FuseTable fuseTable
                && self.equals(fuseTable.self)
                && inForce.equals(fuseTable.inForce)
                && retired.equals(fuseTable.retired)
                && tombstones.equals(fuseTable.tombstones)
                && advertisedBy.equals(fuseTable.advertisedBy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(self, inForce, retired, tombstones, advertisedBy);
    }
}
