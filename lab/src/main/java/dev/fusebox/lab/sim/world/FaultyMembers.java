package dev.fusebox.lab.sim.world;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.lab.sim.network.NetworkFaults;
import dev.fusebox.lab.sim.network.StreamLinks;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.NetworkSettings.Links;
import dev.fusebox.lab.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides which members a fault makes faulty. In a partition, these are the members outside the unique largest set.
 * With lossy links, a member is faulty if it has enough of them to cut off a quorum of observers. Loss below 40 % makes
 * no member faulty. A stream loses no messages, so it counts as lossy if it is blocked for at least 40 % of the time.
 */
final class FaultyMembers {
    /** The protocol guarantees nothing above this loss. */
    static final double TOLERATED_LOSS = 0.4;

    /** A clock that is fast or slow by more than this factor is faulty. */
    private static final double DRIFT = 1.2;

    private final Scenario scenario;
    private final IntPredicate there;
    private final Map<Integer, TreeSet<Integer>> badLinks = new HashMap<>();

    /** Creates the classifier. {@code there} tests whether a member is present and so can observe and help. */
    FaultyMembers(Scenario scenario, IntPredicate there) {
        this.scenario = scenario;
        this.there = there;
    }

    /** Returns whether the network's base loss exceeds what the protocol tolerates, which makes all members faulty. */
    boolean everywhere() {
        return missing(scenario.network().loss(), scenario.network().loss()) >= TOLERATED_LOSS;
    }

    /**
     * Returns the share of heartbeats that do not arrive in time, given the loss in each direction. For datagrams this
     * is the forward loss.
     *
     * <p>A stream that loses a segment or its acknowledgement is blocked until both get through. An attempt fails with
     * probability f. The first retry follows after the timeout r, which then doubles, so a block lasts r / (1 - 2f) on
     * average, and is unbounded from f = 1/2 on. Between two blocks the stream carries 1/f heartbeats.
     */
    private double missing(double there, double back) {
        if (scenario.network().links() == Links.DATAGRAM) {
            return there;
        }
        double fails = 1 - (1 - there) * (1 - back);
        if (fails >= 0.5) {
            return 1;
        }
        double held = fails * StreamLinks.TIMEOUT_NANOS / (1 - 2 * fails);
        return held / (held + scenario.detection().intervalNanos());
    }

    /** Returns the members that become faulty when the fault begins. */
    List<Integer> of(Fault.Action action) {
        return switch (action) {
            case Fault.Crash crash -> crash.members();
            case Fault.Kill kill -> kill.members();
            case Fault.Restart restart -> restart.members();
            case Fault.Pause pause -> pause.members();
            case Fault.Suspend suspend -> suspend.members();
            case Fault.Blink blink -> blink.members();
            case Fault.Starve starve -> starve.members();
            // Busy members are slow but healthy. ProcessScheduler marks one as faulty during an overlong wait.
            case Fault.Busy busy -> List.of();
            case Fault.Drop drop -> bad(drop.probability(), 0) ? drop.members() : List.of();
            case Fault.Link link -> List.of();
            case Fault.Partition partition -> cutOff(partition);
            case Fault.Delay delay ->
                delay.addNanos() >= scenario.detection().intervalNanos() / 2 ? delay.members() : List.of();
            case Fault.Clock clock -> clock.rate() > DRIFT || clock.rate() < 1 / DRIFT ? clock.members() : List.of();
            case Fault.Lie lie -> lie.members();
            case Fault.Application application -> application.members();
            case Fault.Leave leave -> leave.members();
            case Fault.Signal signal -> List.of();
            case Fault.Join join -> join.members();
            case Fault.OperatorDown down -> List.of();
        };
    }

    /** Returns whether the fault, which makes the given members faulty, is a legitimate cause of a burn. */
    boolean mayBurn(Fault.Action action, List<Integer> troubled) {
        return switch (action) {
            case Fault.Signal signal -> true;
            case Fault.Join join -> false;
            case Fault.Leave leave -> false;
            default -> !troubled.isEmpty();
        };
    }

    /** Returns whether the link loses more than the protocol tolerates. */
    boolean isBad(Fault.Link link) {
        return bad(link.probability(), link.forward() && link.back() ? link.probability() : 0);
    }

    /** Records that the link became bad. */
    void linkFailed(Fault.Link link) {
        badLinks.computeIfAbsent(link.first(), m -> new TreeSet<>()).add(link.second());
        badLinks.computeIfAbsent(link.second(), m -> new TreeSet<>()).add(link.first());
    }

    /** Records that the link recovered. */
    void linkRepaired(Fault.Link link) {
        badLinks.getOrDefault(link.first(), new TreeSet<>()).remove(link.second());
        badLinks.getOrDefault(link.second(), new TreeSet<>()).remove(link.first());
    }

    /**
     * Returns the members that bad links make faulty. Counts only present members, because a bad link may be the only
     * link that two of them have left.
     */
    TreeSet<Integer> behindBadLinks() {
        TreeSet<Integer> faulty = new TreeSet<>();
        int links = 0;
        for (Map.Entry<Integer, TreeSet<Integer>> ends : badLinks.entrySet()) {
            long bad = ends.getValue().stream().filter(there::test).count();
            if (there.test(ends.getKey()) && bad > 0) {
                links += (int) bad;
                if (bad >= enough()) {
                    faulty.add(ends.getKey());
                }
            }
        }
        if (links / 2 >= present().size() - 1 && links > 0) {
            faulty.addAll(outside(components()));
        }
        return faulty;
    }

    private List<Integer> present() {
        return IntStream.range(0, scenario.everyone()).filter(there).boxed().toList();
    }

    private boolean bad(double there, double back) {
        double arrives = 1 - scenario.network().loss();
        return missing(1 - (1 - there) * arrives, 1 - (1 - back) * arrives) >= TOLERATED_LOSS;
    }

    /** Returns the connected components of the present members, over links that are good in both directions. */
    private List<List<Integer>> components() {
        TreeSet<Integer> left = new TreeSet<>(present());
        List<List<Integer>> components = new ArrayList<>();
        while (!left.isEmpty()) {
            List<Integer> component = new ArrayList<>(List.of(left.removeFirst()));
            for (int i = 0; i < component.size(); i++) {
                TreeSet<Integer> bad = badLinks.getOrDefault(component.get(i), new TreeSet<>());
                List<Integer> reached =
                        left.stream().filter(m -> !bad.contains(m)).toList();
                component.addAll(reached);
                left.removeAll(reached);
            }
            components.add(component);
        }
        return components;
    }

    /** Returns the number of bad links at one member that can produce a verdict against it. */
    private int enough() {
        int observers =
                Math.min(scenario.detection().observersPerMember(), present().size() - 1);
        return observers < 2 ? 1 : new Quorum(observers, false).high();
    }

    private List<Integer> cutOff(Fault.Partition partition) {
        Map<Integer, List<Integer>> bySide = new HashMap<>();
        for (int member = 0; member < scenario.everyone(); member++) {
            bySide.computeIfAbsent(NetworkFaults.side(partition.sets(), member), s -> new ArrayList<>())
                    .add(member);
        }
        return outside(List.copyOf(bySide.values()));
    }

    /** Returns the members outside the largest set, or all members if several sets share the largest size. */
    private static List<Integer> outside(List<List<Integer>> sets) {
        int largest = sets.stream().mapToInt(List::size).max().orElse(0);
        boolean only = sets.stream().filter(s -> s.size() == largest).count() == 1;
        return sets.stream()
                .filter(side -> !only || side.size() < largest)
                .flatMap(List::stream)
                .toList();
    }
}
