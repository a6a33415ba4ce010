package dev.fusebox.lab.sim.world;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The simulated operator, which sees only agent messages and pod changes. Publishes rosters and raises the revision
 * for joins and leaves. After a burn, polls the agents and forms the next epoch from those that answer. Reform is
 * Automatic.
 */
final class SimOperator {
    /** How long the operator waits for more agents to report a burn. */
    private static final long GATHER_NANOS = 2_000_000_000L;

    /** If an epoch burns sooner than this, the operator backs off exponentially before the next one. */
    private static final long SUCCESS_NANOS = 10_000_000_000L;

    private static final long FIRST_PAUSE_NANOS = 1_000_000_000L;

    private static final long LONGEST_PAUSE_NANOS = 4_000_000_000L;

    /** After a group has been forming for this long, the operator checks whether the founders are still alive. */
    private static final long FORMING_NANOS = 10_000_000_000L;

    /** The smallest group size. */
    private static final int MIN_MEMBERS = 2;

    /** Higher than any epoch of a run, so that the rings change when it is dropped. */
    private static final long RING_SEED = 1_000_000;

    private final World world;
    private final OperatorStreams operatorStreams;
    private final Scenario scenario;

    /** The members of the current roster, with the revision in which each joined. */
    private final TreeMap<Integer, Long> inRoster = new TreeMap<>();

    /** Agents that wait for the next epoch, or the next revision. */
    private final TreeSet<Integer> ready = new TreeSet<>();

    private final TreeSet<Integer> left = new TreeSet<>();
    private final TreeSet<Integer> failedApplications = new TreeSet<>();

    /** Agents that have attached at some time. */
    private final TreeSet<Integer> started = new TreeSet<>();

    /** Agents that acknowledged the current epoch and are not reported as missing. */
    private final TreeSet<Integer> acknowledged = new TreeSet<>();

    /** Agents that reported the burn of the current epoch. */
    private final TreeSet<Integer> reportedBurn = new TreeSet<>();

    /** Agents that were polled and have not answered yet. */
    private final TreeSet<Integer> unanswered = new TreeSet<>();

    private Optional<Roster> roster = Optional.empty();
    private boolean burnt;
    private boolean everIntact;
    private long pauseNanos;
    private long madeNanos;
    private long checkAtNanos;
    private long pollAtNanos;

    SimOperator(World world, OperatorStreams operatorStreams, Scenario scenario) {
        this.world = world;
        this.operatorStreams = operatorStreams;
        this.scenario = scenario;
    }

    /** Returns the current roster, or empty before the first one. */
    Optional<Roster> roster() {
        return roster;
    }

    /** Publishes the first epoch, with all initial members. */
    void start() {
        for (int i = 0; i < scenario.members(); i++) {
            inRoster.put(i, 1L);
        }
        publish(1, 1);
        if (ringSeed() != Roster.NO_RING_SEED && scenario.ringSeedUntilNanos() < scenario.durationNanos()) {
            world.events.add(scenario.ringSeedUntilNanos(), EventKind.OPERATOR, 0, 0, 0);
        }
    }

    /** Handles a message from an agent. */
    void onMessage(int member, OperatorStreams.AgentMessage agentMessage) {
        if (left.contains(member)) {
            return;
        }
        switch (agentMessage) {
            case OperatorStreams.AgentMessage.Attached attached -> attached(member, attached.groups());
            case OperatorStreams.AgentMessage.Notified notified -> {
                switch (notified.notice()) {
                    case Notice.FuseBurnt notice -> burnt(member, notice.groupEpoch());
                    case Notice.FuseIntact intact ->
                        everIntact |= intact.groupEpoch().epoch() == epoch();
                    case Notice.RosterAcknowledged notice
                    when notice.groupEpoch().epoch() == epoch() -> acknowledged.add(member);
                    case Notice.MemberMissing notice
                    when notice.groupEpoch().epoch() == epoch() -> missed(notice.subject());
                    default -> {}
                }
            }
        }
    }

    /** Informs all members that a pod is being deleted as planned, so that its exit is no failure. */
    void podLeaves(int member) {
        roster.ifPresent(r -> {
            Input fact = new Input.FactReported(
                    r.groupEpoch(),
                    world.members.get(member).id,
                    Input.FactReported.Fact.POD_LEFT,
                    "the pod is being deleted");
            // A member that has missed the burn must go on watching the pod, whose silence then notifies it.
            inRoster.keySet().stream()
                    .filter(m -> !burnt || m == member || reportedBurn.contains(m))
                    .forEach(m -> operatorStreams.order(m, fact));
        });
    }

    /** Removes a deleted pod from the roster. */
    void podGone(int member) {
        left.add(member);
        ready.remove(member);
        if (inRoster.remove(member) != null && !burnt) {
            publish(epoch(), revision() + 1);
        }
    }

    /** Marks the pod as not ready. This comes from the pod's status, so even an operator that was down learns it. */
    void applicationFailed(int member) {
        failedApplications.add(member);
        ready.remove(member);
    }

    /** Marks the pod as ready again. */
    void applicationReady(int member) {
        failedApplications.remove(member);
        if (burnt || !inRoster.containsKey(member)) {
            ready.add(member);
            check();
        }
    }

    /**
     * Polls the founders that block forming. A group waits only for founders that have not started yet. A founder that
     * started and no longer answers becomes a joiner, and joins when it returns.
     */
    private void pollFounders() {
        if (burnt || world.now() < pollAtNanos) {
            return;
        }
        if (unanswered.isEmpty() && !operatorStreams.isDown()) {
            inRoster.entrySet().stream()
                    .filter(founder -> founder.getValue() == 1)
                    .map(Map.Entry::getKey)
                    .filter(m -> started.contains(m) && !acknowledged.contains(m))
                    .forEach(unanswered::add);
            unanswered.forEach(operatorStreams::ask);
            if (!unanswered.isEmpty()) {
                pollFoundersAfter(GATHER_NANOS);
            }
        } else if (!unanswered.isEmpty()) {
            pollFoundersAfter(FORMING_NANOS);
            if (inRoster.keySet().stream().filter(acknowledged::contains).count() >= MIN_MEMBERS) {
                unanswered.forEach(m -> inRoster.replace(m, revision() + 1));
                publish(epoch(), revision() + 1);
            }
            unanswered.clear();
        }
    }

    private void pollFoundersAfter(long nanos) {
        pollAtNanos = world.now() + nanos;
        world.events.add(pollAtNanos, EventKind.OPERATOR, 0, 0, 0);
    }

    /** Polls the founders, then forms the next epoch or admits waiting members, if that is due. */
    void check() {
        pollFounders();
        if (!burnt
                && !operatorStreams.isDown()
                && roster.filter(r -> r.ringSeed() != ringSeed()).isPresent()) {
            publish(epoch(), revision() + 1);
        }
        if (operatorStreams.isDown() || ready.isEmpty() || world.now() < checkAtNanos) {
            return;
        }
        if (burnt) {
            reform();
        } else {
            ready.removeIf(inRoster::containsKey);
            if (!ready.isEmpty()) {
                ready.forEach(m -> inRoster.put(m, revision() + 1));
                ready.clear();
                publish(epoch(), revision() + 1);
            }
        }
    }

    private void attached(int member, List<GroupView> groups) {
        started.add(member);
        unanswered.remove(member);
        Optional<GroupView> view = groups.stream().findFirst();
        boolean current = view.filter(v -> v.groupEpoch().epoch() == epoch()).isPresent();
        if (current) {
            acknowledged.add(member);
            view.get().members().stream()
                    .filter(m -> m.state() == GroupView.MemberState.MISSING)
                    .forEach(m -> missed(m.member().id()));
        }
        if (current && view.get().fuse() == FuseState.BURNT) {
            burnt(member, view.get().groupEpoch());
        } else if (!burnt && inRoster.containsKey(member)) {
            roster.ifPresent(r -> operatorStreams.order(member, new Input.RosterReceived(r)));
        } else if (!failedApplications.contains(member)) {
            ready.add(member);
            check();
        }
    }

    /** Records that peers are missing this member's acknowledgement of the roster. */
    private void missed(MemberId member) {
        acknowledged.remove(world.byId(member).index);
        check();
    }

    private void burnt(int member, GroupEpoch which) {
        if (which.epoch() < epoch()) {
            if (!inRoster.containsKey(member) && !failedApplications.contains(member)) {
                ready.add(member);
                check();
            }
            return;
        }
        reportedBurn.add(member);
        if (!burnt) {
            burnt = true;
            boolean success = everIntact && world.now() - madeNanos >= SUCCESS_NANOS;
            pauseNanos = success ? 0 : Math.clamp(2 * pauseNanos, FIRST_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
            checkAtNanos = world.now() + GATHER_NANOS + pauseNanos;
            world.events.add(checkAtNanos, EventKind.OPERATOR, 0, 0, 0);
            inRoster.keySet().forEach(operatorStreams::ask);
        }
        if (!failedApplications.contains(member)) {
            ready.add(member);
        }
        if (pauseNanos == 0 && ready.containsAll(inRoster.keySet())) {
            checkAtNanos = world.now();
            check();
        }
    }

    private void reform() {
        if (ready.size() < MIN_MEMBERS) {
            checkAtNanos = world.now() + FIRST_PAUSE_NANOS;
            world.events.add(checkAtNanos, EventKind.OPERATOR, 0, 0, 0);
            return;
        }
        inRoster.clear();
        ready.forEach(m -> inRoster.put(m, 1L));
        ready.clear();
        burnt = false;
        reportedBurn.clear();
        everIntact = false;
        publish(epoch() + 1, 1);
    }

    private void publish(long epoch, long revision) {
        if (inRoster.size() > Roster.MAX_MEMBERS) {
            throw new BadInput("%s: a group has at most %d members, and %d are there after %.3f s"
                    .formatted(scenario.name(), Roster.MAX_MEMBERS, inRoster.size(), world.now() / 1e9));
        }
        List<RosterMember> members = new ArrayList<>();
        inRoster.forEach((index, since) -> members.add(entry(index, since)));
        Roster made = new Roster(
                new GroupEpoch(Simulation.GROUP, epoch),
                revision,
                members,
                scenario.detection(),
                scenario.fate(),
                false,
                ringSeed());
        roster = Optional.of(made);
        madeNanos = revision == 1 ? world.now() : madeNanos;
        if (revision == 1) {
            acknowledged.clear();
            unanswered.clear();
            pollFoundersAfter(FORMING_NANOS);
        }
        world.listeners().forEach(w -> w.rosterMade(world.now(), made));
        inRoster.keySet().forEach(m -> operatorStreams.order(m, new Input.RosterReceived(made)));
    }

    private RosterMember entry(int index, long since) {
        SimMember member = world.members.get(index);
        int node = index % scenario.nodes();
        return new RosterMember(
                member.id,
                member.id.value(),
                World.address(member.id),
                "n" + node,
                "z" + node % scenario.zones(),
                since);
    }

    private long ringSeed() {
        return world.now() < scenario.ringSeedUntilNanos() ? RING_SEED : Roster.NO_RING_SEED;
    }

    private long epoch() {
        return roster.map(r -> r.groupEpoch().epoch()).orElse(0L);
    }

    private long revision() {
        return roster.map(Roster::revision).orElse(0L);
    }
}
