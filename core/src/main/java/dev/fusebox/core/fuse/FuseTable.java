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
 * The fuses of one member, over all epochs of all its groups: when one forms, what burns it, what a peer's list of epochs means, and in
 * which order the disk, the application and the peers hear of it (after FUSE: Dunagan et al., Lightweight Failure Notification for
 * Distributed Systems, OSDI 2004).
 *
 * <p>It knows no time-outs, links or detectors: its owner says when a time-out is over, whom it passes burns on to and what a peer
 * showed. So its state is small; {@link #copy} and {@link #equals} make it a value that a model checker can explore. Times serve the
 * tombstones' age only. Not thread-safe.
 *
 * <p>What is known here of an epoch: in force (a page of it), retired (taken out without a burn, still shown for a while, so that nobody
 * takes its absence for a burn), or burnt lately (a tombstone). Who shows a burnt one is answered with the burn.
 */
public final class FuseTable {
    /** More epochs than any pair of members shares. */
    public static final int MAX_SHOWN = 64;

    private final MemberId self;
    private final Map<String, EpochFuse> inForce = new TreeMap<>();
    private final Map<String, Roster> retired = new TreeMap<>();
    private final Tombstones tombstones;

    /** The session in which each peer first showed each epoch that is not burnt. */
    private final Map<MemberId, Map<GroupEpoch, Session>> advertisedBy = new TreeMap<>();

    /** The last digest, and what it is of: every heartbeat asks for it, and it is nearly always the same. */
    private List<GroupEpoch> lastDigested = List.of();

    private long lastDigest = StableHash.of();

    private FuseTable(MemberId self, Tombstones tombstones) {
        this.self = self;
        this.tombstones = tombstones;
    }

    /** The book of a member that knows nothing yet. */
    public FuseTable(MemberId self) {
        this(self, new Tombstones());
    }

    /** An independent copy: equal now, changed by nothing that happens to this one. */
    public FuseTable copy() {
        return copy(cause -> cause);
    }

    /** A copy in which every cause is replaced, for those to whom it only matters that there is one. */
    public FuseTable copy(UnaryOperator<Cause> causes) {
        FuseTable copy = new FuseTable(self, tombstones.copy());
        inForce.forEach((group, fuse) -> copy.inForce.put(group, fuse.copy(causes)));
        copy.retired.putAll(retired);
        advertisedBy.forEach((peer, advertised) -> copy.advertisedBy.put(peer, new HashMap<>(advertised)));
        return copy;
    }

    // ---- what is read ----

    /** The page of the group's epoch in force. */
    public Optional<EpochFuse> page(String group) {
        return Optional.ofNullable(inForce.get(group));
    }

    /** The page of that epoch, if it is in force. */
    public Optional<EpochFuse> page(GroupEpoch groupEpoch) {
        return page(groupEpoch.group()).filter(p -> p.groupEpoch().equals(groupEpoch));
    }

    /** Whether anything is in doubt: then nothing may be said as healthy. */
    public boolean inDoubt() {
        return inForce.values().stream().anyMatch(EpochFuse::inDoubt);
    }

    /** Whether an epoch that both are in is in doubt: then nothing may be said as healthy to that peer. */
    public boolean inDoubtWith(MemberId peer) {
        return inForce.values().stream().anyMatch(fuse -> fuse.inDoubt() && fuse.contains(peer));
    }

    /** Rosters of groups that were taken out without a burn. */
    public Collection<Roster> retired() {
        return retired.values();
    }

    /** What must survive a restart. */
    public PersistedEpochs persisted() {
        List<PersistedEpochs.KeptEpoch> epochs = inForce.values().stream()
                .map(p -> new PersistedEpochs.KeptEpoch(p.roster(), p.state(), p.cause()))
                .toList();
        return new PersistedEpochs(epochs, tombstones.all());
    }

    /** What this member shows to that peer: what both belong to and what is not burnt here. */
    public List<AdvertisedEpoch> advertisedTo(MemberId peer) {
        Map<GroupEpoch, AdvertisedEpoch> advertised = new TreeMap<>();
        for (EpochFuse fuse : inForce.values()) {
            if (!fuse.isBurnt() && fuse.contains(peer)) {
                advertised.put(
                        fuse.groupEpoch(),
                        new AdvertisedEpoch(fuse.groupEpoch(), fuse.roster().revision(), fuse.persisted()));
            }
        }
        for (Roster roster : retired.values()) {
            if (roster.contains(peer)) {
                advertised.put(roster.groupEpoch(), new AdvertisedEpoch(roster.groupEpoch(), roster.revision(), false));
            }
        }
        return advertised.values().stream().limit(MAX_SHOWN).toList();
    }

    /** The same as one number. */
    public long digestFor(MemberId peer) {
        List<GroupEpoch> advertised = new ArrayList<>(inForce.size());
        for (EpochFuse fuse : inForce.values()) {
            if (!fuse.isBurnt() && fuse.contains(peer)) {
                advertised.add(fuse.groupEpoch());
            }
        }
        for (Roster roster : retired.values()) {
            if (roster.contains(peer)) {
                advertised.add(roster.groupEpoch());
            }
        }
        Collections.sort(advertised);
        if (!advertised.equals(lastDigested)) {
            lastDigested = advertised;
            lastDigest = StableHash.of(advertised.stream().limit(MAX_SHOWN).toArray());
        }
        return lastDigest;
    }

    // ---- what happens: start, stall, rosters ----

    /** A start with what was kept. It may have missed anything meanwhile: each epoch is in doubt. Once, before anything else. */
    public void restored(PersistedEpochs kept, LongSupplier nonces, long nowNanos) {
        kept.tombstones().forEach(t -> tombstones.add(t, nowNanos));
        for (PersistedEpochs.KeptEpoch epoch : kept.epochs()) {
            inForce.put(
                    epoch.roster().groupEpoch().group(),
                    new EpochFuse(self, epoch.roster(), epoch.state(), epoch.cause(), true));
        }
        stalled(nonces);
    }

    /** This member stood still: every epoch that is not burnt is in doubt, each under a fresh nonce that is not 0. */
    public void stalled(LongSupplier nonces) {
        inForce.values().stream().filter(p -> !p.isBurnt()).forEach(p -> p.doubt(nonces.getAsLong()));
    }

    /** The operator, or a file, says who belongs to a group. A later epoch ends the one before; a burnt one never comes back. */
    public List<FuseEffect> rosterReceived(Roster roster, long nowNanos) {
        GroupEpoch groupEpoch = roster.groupEpoch();
        Optional<EpochFuse> known = page(groupEpoch.group());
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
                    burn(old.groupEpoch(), Cause.of(Cause.Kind.TOMBSTONE, List.of(), self, why), nowNanos)));
            begin(roster);
        }
        effects.add(new FuseEffect.InForce(roster, !revision));
        effects.add(new FuseEffect.Persist(persisted()));
        effects.add(new FuseEffect.TellAcknowledged(groupEpoch, roster.revision()));
        effects.add(new FuseEffect.ShowAround(groupEpoch));
        return effects;
    }

    private void begin(Roster roster) {
        GroupEpoch groupEpoch = roster.groupEpoch();
        retired.remove(groupEpoch.group());
        inForce.put(groupEpoch.group(), new EpochFuse(self, roster, FuseState.FORMING, Optional.empty(), false));
        advertisedBy.values().forEach(advertised -> advertised.keySet().removeIf(e -> page(e).isEmpty()));
    }

    /** The group was deleted: no failure. */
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

    /** By now everybody has heard that the group, or this member in it, is no more. */
    public void forgetRetired(String group) {
        retired.remove(group);
    }

    /** Only these are peers from now on; what others showed is forgotten. */
    public void retainPeers(Set<MemberId> peers) {
        advertisedBy.keySet().retainAll(peers);
    }

    // ---- what happens: peers ----

    /** That member acknowledged the epoch, whoever says so. */
    public void acknowledged(GroupEpoch groupEpoch, MemberId member) {
        page(groupEpoch).ifPresent(p -> p.acknowledge(member));
    }

    /**
     * That member left as planned: nobody waits for it, and its list may lack the epoch.
     *
     * @return whether that is news
     */
    public boolean left(GroupEpoch groupEpoch, MemberId member) {
        return page(groupEpoch).filter(p -> p.leave(member)).isPresent();
    }

    /** That member is back, or never left as planned. Returns whether it was believed to have. */
    public boolean returned(GroupEpoch groupEpoch, MemberId member) {
        return page(groupEpoch).filter(p -> p.comeBack(member)).isPresent();
    }

    /**
     * A peer showed its epochs. One that it showed before and lacks now, or shows in another session without having kept it, is burnt:
     * the peer cannot know what it missed. One that burnt here is answered with the burn. What a peer shows of a group that it is not in
     * changes nothing.
     *
     * @param session the peer's, as of the stream the list came on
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
                effects.add(new FuseEffect.Believed(peer, entry.get()));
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

    /** A peer that never showed an epoch is forming it still, and one that left may forget it. */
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

    private Cause lostBy(MemberId peer) {
        return Cause.of(Cause.Kind.EPOCH_LOST, List.of(peer), self, "no longer known by " + peer);
    }

    private FuseEffect.Answer answer(MemberId peer, GroupEpoch groupEpoch, Optional<Cause> cause) {
        Cause why =
                cause.orElseGet(() -> Cause.of(Cause.Kind.TOMBSTONE, List.of(), self, groupEpoch + " burnt earlier"));
        return new FuseEffect.Answer(peer, groupEpoch, why);
    }

    /** A burn came from a peer. Whatever it is about, only what is in force here can burn here. */
    public List<FuseEffect> burnHeard(MemberId peer, GroupEpoch groupEpoch, Cause cause, long nowNanos) {
        Optional<EpochFuse> fuse = page(groupEpoch.group());
        if (fuse.isEmpty()) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.UNKNOWN_GROUP));
        }
        if (!fuse.get().contains(peer)) {
            return List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.STRANGER));
        }
        // A later epoch: the roster is still on its way, and then the exchange of epoch lists tells.
        return fuse.get().groupEpoch().equals(groupEpoch)
                ? burn(groupEpoch, cause, nowNanos)
                : List.of(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
    }

    /** Shows this member's epochs to that peer. */
    public FuseEffect.Show advertise(MemberId peer, boolean reply, long nonce) {
        return new FuseEffect.Show(peer, new EpochAdvertisement(advertisedTo(peer), reply, inDoubt(), nonce));
    }

    // ---- what happens: the fuse itself ----

    /** A verdict, a signal, isolation: burns what is not burnt. Kept, told, passed on, in this order and once. */
    public List<FuseEffect> burn(GroupEpoch groupEpoch, Cause cause, long nowNanos) {
        if (page(groupEpoch).filter(p -> p.burn(cause)).isEmpty()) {
            return List.of();
        }
        tombstones.add(groupEpoch, nowNanos);
        advertisedBy.values().forEach(advertised -> advertised.remove(groupEpoch));
        advertisedBy.values().removeIf(Map::isEmpty);
        return List.of(
                new FuseEffect.Persist(persisted()),
                new FuseEffect.TellBurnt(groupEpoch, cause),
                new FuseEffect.PassOn(groupEpoch, cause));
    }

    /** Intact, once everyone has acknowledged and nothing is in doubt. Until then it waits: to wait for a member is no failure. */
    public List<FuseEffect> form(GroupEpoch groupEpoch) {
        return page(groupEpoch)
                .filter(EpochFuse::form)
                .map(fuse -> List.<FuseEffect>of(
                        new FuseEffect.Persist(persisted()),
                        new FuseEffect.TellIntact(groupEpoch, fuse.roster().revision())))
                .orElse(List.of());
    }

    /**
     * Ends the doubt about an epoch, if all who could be asked are equally unsure.
     *
     * @param askable peers that could answer: in the roster, not gone, not convicted
     * @param patienceOver whether those without a word are waited for no longer
     */
    public void settle(GroupEpoch groupEpoch, Collection<MemberId> askable, boolean timedOut) {
        page(groupEpoch).ifPresent(p -> p.settle(askable, timedOut));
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
