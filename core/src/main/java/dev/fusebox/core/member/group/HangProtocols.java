package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.LoopClock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps one {@link HangProtocol} for each of a member's groups, and replaces it with each epoch. Not thread-safe. */
public final class HangProtocols {
    private final MemberId self;
    private final GroupRegistry groups;
    private final PeerConnections peers;
    private final LoopClock clock;
    private final EffectCollector out;
    private final Map<String, Entry> byGroup = new TreeMap<>();

    private boolean lacksOperator;

    private record Entry(GroupProtocol group, HangProtocol protocol) {}

    public HangProtocols(
            MemberId self, GroupRegistry groups, PeerConnections peers, LoopClock clock, EffectCollector out) {
        this.self = self;
        this.groups = groups;
        this.peers = peers;
        this.clock = clock;
        this.out = out;
    }

    /** Passes a sample to all groups, and ends the hangs of epochs that are over. */
    public void onSample(Sample sample) {
        for (Entry entry : List.copyOf(byGroup.values())) {
            String name = entry.group().groupEpoch().group();
            boolean removed = groups.find(name).isEmpty();
            if (removed || entry.group().fuse().isBurnt()) {
                entry.protocol().end(clockNanos());
            }
            if (removed) {
                byGroup.remove(name);
            }
        }
        for (GroupProtocol group : groups.all()) {
            of(group).onSample(sample, clockNanos());
        }
    }

    /** Records whether the agent has an operator. */
    public void onOperatorReached(boolean reached) {
        lacksOperator = !reached;
    }

    /** Passes a diagnosis of this member's application to all groups. */
    public void onDiagnosis(Diagnosis diagnosis) {
        groups.all().forEach(group -> of(group).onDiagnosis(diagnosis, clockNanos()));
    }

    /** Processes a status about the group's current epoch. */
    public void onStatus(GroupProtocol group, MemberId from, Message.ProgressStatus status) {
        of(group).onStatus(from, status, clockNanos());
    }

    /** Processes reports about the group's current epoch. */
    public void onReports(GroupProtocol group, MemberId from, List<Activity> reports) {
        of(group).onReports(from, reports, clockNanos());
    }

    /** Returns the progress of the group's current epoch. */
    public Progress progress(GroupProtocol group, long clockNanos) {
        Entry entry = byGroup.get(group.groupEpoch().group());
        return entry != null && entry.group().equals(group) ? entry.protocol().progress(clockNanos) : Progress.UNKNOWN;
    }

    /** Returns the activity of this member's application in the group's current epoch, if it is known. */
    public Optional<Activity> ownActivity(GroupProtocol group, long clockNanos) {
        return Optional.ofNullable(byGroup.get(group.groupEpoch().group()))
                .filter(entry -> entry.group().equals(group))
                .flatMap(entry -> entry.protocol().ownActivity(clockNanos));
    }

    /** Returns the progress of the epochs about which this member informs the operator. */
    public Map<GroupEpoch, Progress> forOperator(long clockNanos) {
        Map<GroupEpoch, Progress> reports = new LinkedHashMap<>();
        for (Entry entry : byGroup.values()) {
            if (entry.protocol().informsOperator()) {
                reports.put(entry.group().groupEpoch(), entry.protocol().progress(clockNanos));
            }
        }
        return reports;
    }

    private HangProtocol of(GroupProtocol group) {
        Entry previous = byGroup.get(group.groupEpoch().group());
        if (previous != null && previous.group().equals(group)) {
            return previous.protocol();
        }
        HangProtocol protocol =
                new HangProtocol(self, group.fuse(), group.members(), peers, out, cause -> burn(group, cause));
        if (previous != null) {
            previous.protocol().end(clockNanos());
            protocol.continueFrom(previous.protocol());
        }
        byGroup.put(group.groupEpoch().group(), new Entry(group, protocol));
        return protocol;
    }

    /**
     * Without an operator, a lifeless pause is only reported, because the pause may be healthy, and no epoch would
     * follow the burn. If the pause lasts until the operator is back, the next evaluation burns.
     */
    private void burn(GroupProtocol group, BurnCause cause) {
        if (!lacksOperator || cause.lifeless().isEmpty()) {
            groups.burn(group.groupEpoch(), cause, clock.nowNanos());
        }
    }

    private long clockNanos() {
        return clock.onClock(clock.nowNanos());
    }
}
