package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.member.peer.HeartbeatSender;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.Leave;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All groups of one member. Executes the effects of the {@link FuseTable} in order, and keeps streams and heartbeats in
 * line with the rosters. Not thread-safe.
 */
public final class GroupRegistry implements GroupCallbacks {
    /** How long a retired group is still advertised: enough for all peers to learn of the removal. */
    private static final long RETIRED_NANOS = Nanos.ofMillis(30_000);

    private final OwnState self;
    private final PeerConnections peers;
    private final HeartbeatSender heartbeats;
    private final FuseTable fuseTable;
    private final EffectCollector out;
    private final FlapDamping flapDamping = new FlapDamping();
    private final Map<String, GroupProtocol> inForce = new TreeMap<>();
    private final Map<String, Retired> retired = new TreeMap<>();

    /** The groups that have removed this member, in case its pod is then deleted by force. */
    private final Map<String, GroupEpoch> endedIn = new HashMap<>();

    private boolean changed = true;
    private long membersChanges;

    private record Retired(List<RosterMember> contacts, long untilNanos) {}

    public GroupRegistry(
            OwnState self,
            PeerConnections peers,
            HeartbeatSender heartbeats,
            FuseTable fuseTable,
            EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.heartbeats = heartbeats;
        this.fuseTable = fuseTable;
        this.out = out;
    }

    // ---- queries ----

    public Collection<GroupProtocol> all() {
        return inForce.values();
    }

    public Optional<GroupProtocol> find(String group) {
        return Optional.ofNullable(inForce.get(group));
    }

    public Optional<GroupProtocol> find(GroupEpoch groupEpoch) {
        return find(groupEpoch.group()).filter(g -> g.groupEpoch().equals(groupEpoch));
    }

    /** Returns whether the member is in a current roster, with or without a stream. */
    public boolean knows(MemberId member) {
        return inForce.values().stream().anyMatch(g -> g.members().contains(member));
    }

    /** Returns the shortest heartbeat interval of the groups shared with the peer; 0 if there are none. */
    public long intervalNanos(MemberId peer) {
        return inForce.values().stream()
                .filter(g -> g.members().contains(peer))
                .mapToLong(GroupProtocol::intervalNanos)
                .min()
                .orElse(0);
    }

    // ---- events ----

    /** Records contact with the member. */
    public void onContact(MemberId from, long nowNanos) {
        flapDamping.onContact(from, nowNanos);
        flapDamping.onContact(self.id(), nowNanos);
        for (GroupProtocol group : inForce.values()) {
            group.onContact(from, nowNanos);
        }
    }

    /**
     * Handles a handshake with a session that was not known before.
     *
     * @param restarted whether an earlier session of the peer was known
     */
    public void onHandshake(MemberId memberId, boolean restarted, long nowNanos) {
        if (restarted) {
            flapDamping.restarted(memberId);
        }
        inForce.values().forEach(g -> g.sessionChanged(memberId, restarted, nowNanos));
    }

    /** Restores the state persisted by an earlier session. */
    public void restore(PersistedState kept, long nowNanos) {
        fuseTable.restored(kept.fuses(), self::nonce, nowNanos);
        kept.fuses().epochs().forEach(e -> begin(e.roster().groupEpoch(), nowNanos));
        inForce.values().forEach(g -> g.restarted(nowNanos));
        persist(fuseTable.persisted());
    }

    /** Handles a stall so long that this member may have missed a burn. */
    public void onLongStall(long nowNanos) {
        fuseTable.stalled(self::nonce);
        inForce.values().forEach(g -> g.onLongStall(nowNanos));
    }

    public void rosterReceived(Roster roster, boolean needsAllRanks, long nowNanos) {
        GroupEpoch groupEpoch = roster.groupEpoch();
        boolean wasRetired =
                fuseTable.retired().stream().anyMatch(old -> old.groupEpoch().equals(groupEpoch));
        Optional<GroupProtocol> before = find(groupEpoch.group());
        find(groupEpoch).ifPresent(g -> g.ends().before(roster, needsAllRanks, nowNanos));
        carryOut(fuseTable.rosterReceived(roster, nowNanos), nowNanos);
        if (find(groupEpoch.group()).isEmpty()) {
            before.ifPresent(g -> notifyRemoval(g.groupEpoch(), RemovalReason.NOT_SELECTED));
        } else if (wasRetired && !self.leaving()) {
            // The leave of the removal may have reached a peer after this roster.
            announce(find(groupEpoch).stream().toList(), Message.Return::new, nowNanos);
        }
    }

    /** Removes this member from the group, and notifies it. */
    public void removed(String group, RemovalReason reason, long nowNanos) {
        Optional<GroupEpoch> from = find(group).map(GroupProtocol::groupEpoch);
        if (self.podDeleted()) {
            from = from.or(() -> Optional.ofNullable(endedIn.get(group)));
        }
        carryOut(fuseTable.groupRemoved(group), nowNanos);
        from.ifPresent(groupEpoch -> notifyRemoval(groupEpoch, reason));
    }

    private void notifyRemoval(GroupEpoch groupEpoch, RemovalReason given) {
        RemovalReason reason = self.removalReason(given);
        if (self.podDeleted()) {
            endedIn.remove(groupEpoch.group());
        } else if (endedIn.size() < FuseTable.MAX_ADVERTISED) {
            endedIn.put(groupEpoch.group(), groupEpoch);
        }
        out.publish(new Notice.RemovedFromGroup(groupEpoch, reason));
    }

    public void burn(GroupEpoch groupEpoch, BurnCause cause, long nowNanos) {
        carryOut(fuseTable.burn(groupEpoch, cause, nowNanos), nowNanos);
    }

    /** Processes a burn message from a peer. If the fuse cannot burn any more, the message only carries a verdict. */
    public void onPeerBurn(Peer from, Burn burn, long nowNanos) {
        List<FuseEffect> effects = fuseTable.onPeerBurn(from.id(), burn.groupEpoch(), burn.cause(), nowNanos);
        boolean passedOn = effects.stream().anyMatch(FuseEffect.ForwardBurn.class::isInstance);
        find(burn.groupEpoch())
                .ifPresent(g -> g.broadcast().onPeerVerdict(burn.cause(), from.id(), passedOn, nowNanos));
        carryOut(effects, nowNanos);
    }

    /** Processes a peer's list of epochs. */
    public void onEpochList(Peer from, EpochList list, long nowNanos) {
        for (AdvertisedEpoch advertised : list.entries()) {
            find(advertised.groupEpoch().group())
                    .filter(g ->
                            g.groupEpoch().epoch() < advertised.groupEpoch().epoch())
                    .ifPresent(g -> g.movedOn(from.id()));
        }
        EpochAdvertisement advertised =
                new EpochAdvertisement(list.entries(), list.reply(), list.validating(), list.nonce());
        from.session()
                .ifPresent(session ->
                        carryOut(fuseTable.onAdvertisement(from.id(), session, advertised, nowNanos), nowNanos));
    }

    /** Announces a planned exit in the current epochs of all groups. */
    public void leave(String reason, long nowNanos) {
        announce(all(), epochs -> new Leave(epochs, reason, !self.leaving()), nowNanos);
        all().forEach(g -> {
            g.members().ownLeave(true);
            g.witnesses().onOwnLeave(!self.leaving());
        });
    }

    /** Announces a planned exit in the burnt epochs only. */
    public void leaveBurnt(String reason, long nowNanos) {
        announce(
                all().stream().filter(g -> g.fuse().isBurnt()).toList(), epochs -> new Leave(epochs, reason), nowNanos);
    }

    /** Takes part in all groups again after a leave. */
    public void endLeave(long nowNanos) {
        announce(all(), Message.Return::new, nowNanos);
        all().forEach(g -> g.leaves().endOwnLeave(nowNanos));
    }

    /** Sends one payload about the epochs of these groups to all their peers. */
    private void announce(
            Collection<GroupProtocol> groups, Function<List<GroupEpoch>, Message.Payload> about, long nowNanos) {
        Message.Payload payload =
                about.apply(groups.stream().map(GroupProtocol::groupEpoch).toList());
        groups.stream()
                .flatMap(g -> g.members().contacts().stream())
                .distinct()
                .sorted()
                .forEach(other -> peers.sendReliably(other, payload, nowNanos));
    }

    public void advance(long nowNanos, EarliestDeadline next) {
        if (!retired.isEmpty()) {
            expireRetired(nowNanos, next);
        }
        for (GroupProtocol group : List.copyOf(inForce.values())) {
            group.advance(nowNanos, next);
        }
        syncPeers(nowNanos);
        List<MemberId> expected = new ArrayList<>();
        for (GroupProtocol group : inForce.values()) {
            group.addExpectedTo(expected);
        }
        peers.expect(expected, nowNanos);
    }

    private void expireRetired(long nowNanos, EarliestDeadline next) {
        for (Map.Entry<String, Retired> gone : List.copyOf(retired.entrySet())) {
            if (nowNanos >= gone.getValue().untilNanos) {
                retired.remove(gone.getKey());
                fuseTable.forgetRetired(gone.getKey());
                changed = true;
            } else {
                next.at(gone.getValue().untilNanos);
            }
        }
    }

    /** Updates streams and heartbeats after a change of the groups. */
    private void syncPeers(long nowNanos) {
        long changes = 0;
        for (GroupProtocol group : inForce.values()) {
            changes += group.members().changes();
        }
        if (!changed && changes == membersChanges) {
            return;
        }
        changed = false;
        membersChanges = changes;
        List<RosterMember> contacts = new ArrayList<>();
        Map<MemberId, Long> intervals = new HashMap<>();
        inForce.values().forEach(g -> {
            contacts.addAll(contacts(g));
            g.members().heartbeatReceivers().forEach(o -> intervals.merge(o, g.intervalNanos(), Math::min));
        });
        retired.values().forEach(r -> contacts.addAll(r.contacts));
        peers.retain(contacts, nowNanos);
        fuseTable.retainPeers(peers.all().stream().map(Peer::id).collect(Collectors.toSet()));
        heartbeats.reschedule(intervals, nowNanos);
    }

    private static List<RosterMember> contacts(GroupProtocol group) {
        return group.members().contacts().stream()
                .flatMap(id -> group.members().roster().member(id).stream())
                .toList();
    }

    // ---- effects of the fuse table ----

    @Override
    public void carryOut(List<FuseEffect> effects, long nowNanos) {
        effects.forEach(effect -> carryOut(effect, nowNanos));
    }

    private void carryOut(FuseEffect effect, long nowNanos) {
        switch (effect) {
            case FuseEffect.Persist persist -> persist(persist.kept());
            case FuseEffect.RosterApplied applied -> {
                if (applied.firstOfEpoch()) {
                    begin(applied.roster().groupEpoch(), nowNanos);
                } else {
                    find(applied.roster().groupEpoch()).ifPresent(g -> g.revised(nowNanos));
                }
                syncPeers(nowNanos);
            }
            case FuseEffect.Retired gone -> retire(gone.groupEpoch(), gone.reason(), nowNanos);
            case FuseEffect.NotifyAcknowledged notification ->
                out.publish(new Notice.RosterAcknowledged(notification.groupEpoch(), notification.revision()));
            case FuseEffect.PeerAcknowledged believed ->
                find(believed.epoch().groupEpoch())
                        .ifPresent(g -> g.onAdvertised(believed.peer(), believed.epoch(), nowNanos));
            case FuseEffect.NotifyIntact notification ->
                find(notification.groupEpoch()).ifPresent(g -> g.intact(notification.revision()));
            case FuseEffect.NotifyBurnt notification ->
                out.publish(find(notification.groupEpoch())
                        .map(g -> g.views().burnt(notification.cause(), nowNanos))
                        .orElseGet(() -> new Notice.FuseBurnt(notification.groupEpoch(), notification.cause(), 0)));
            case FuseEffect.ForwardBurn passOn -> {
                Burn burn = new Burn(passOn.groupEpoch(), passOn.cause());
                find(passOn.groupEpoch())
                        .ifPresent(g ->
                                g.members().broadcastPeers().forEach(peer -> peers.sendReliably(peer, burn, nowNanos)));
            }
            case FuseEffect.Answer answer ->
                peers.sendReliably(answer.to(), new Burn(answer.groupEpoch(), answer.cause()), nowNanos);
            case FuseEffect.AdvertiseToAll around ->
                find(around.groupEpoch())
                        .ifPresent(g -> g.members().contacts().forEach(peer -> advertise(peer, true, 0, nowNanos)));
            case FuseEffect.Advertise show -> advertise(show.to(), show.list(), nowNanos);
            case FuseEffect.Refused refused -> out.count(counter(refused.reason()));
        }
    }

    private static MetricCounter counter(FuseEffect.Refused.Reason reason) {
        return switch (reason) {
            case STALE -> MetricCounter.DROPPED_STALE;
            case WRONG_EPOCH -> MetricCounter.DROPPED_WRONG_EPOCH;
            case UNKNOWN_GROUP -> MetricCounter.DROPPED_UNKNOWN_GROUP;
            case STRANGER -> MetricCounter.DROPPED_STRANGER;
        };
    }

    private void persist(PersistedEpochs kept) {
        out.add(new Effect.Persist(new PersistedState(self.session().counter(), self.incarnation(), kept)));
    }

    private void begin(GroupEpoch groupEpoch, long nowNanos) {
        EpochFuse fuse = fuseTable.fuse(groupEpoch).orElseThrow();
        retired.remove(groupEpoch.group());
        inForce.put(
                groupEpoch.group(), new GroupProtocol(this, self, peers, out, fuseTable, fuse, flapDamping, nowNanos));
        changed = true;
    }

    private void retire(GroupEpoch groupEpoch, String reason, long nowNanos) {
        GroupProtocol gone = inForce.remove(groupEpoch.group());
        if (gone != null) {
            // A leave could overtake the operator's report of a failed or deleted pod, and hide the failure.
            if (!self.hasPodEnded()) {
                announce(List.of(gone), epochs -> new Leave(epochs, reason), nowNanos);
            }
            if (!gone.fuse().isBurnt()) {
                retired.put(groupEpoch.group(), new Retired(contacts(gone), nowNanos + RETIRED_NANOS));
            }
            changed = true;
        }
    }

    @Override
    public void advertise(MemberId to, boolean reply, long nonce, long nowNanos) {
        advertise(to, fuseTable.advertise(to, reply, nonce).list(), nowNanos);
    }

    /** Sends the advertisement, adding the acknowledgements that this member knows of. */
    private void advertise(MemberId to, EpochAdvertisement list, long nowNanos) {
        List<AdvertisedEpoch> epochs = list.epochs().stream()
                .map(advertised -> find(advertised.groupEpoch())
                        .map(g -> advertised.acknowledgedBy(g.members().acknowledged()))
                        .orElse(advertised))
                .toList();
        peers.advertise(to, new EpochAdvertisement(epochs, list.reply(), list.unsure(), list.nonce()), nowNanos);
    }
}
