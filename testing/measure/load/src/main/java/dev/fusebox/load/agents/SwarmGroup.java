package dev.fusebox.load.agents;

import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjLongConsumer;

/**
 * The agents of one group, on one event loop. They agree at once, without the peer protocol. Public methods are
 * thread-safe.
 */
public final class SwarmGroup {
    /** From the first vote to the verdict. */
    private static final int SUSPICION_MILLISECONDS = 250;

    private static final long DETECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(SUSPICION_MILLISECONDS);

    private final EventLoop loop;
    private final Map<MemberId, SwarmAgent> agents = new LinkedHashMap<>();
    private final Set<GroupEpoch> burnt = ConcurrentHashMap.newKeySet();
    private final Set<GroupEpoch> takenAway = ConcurrentHashMap.newKeySet();
    private final AtomicInteger restartOrders = new AtomicInteger();
    private volatile long intactAtNanos;
    private volatile long intactEpoch;

    SwarmGroup(EventLoop loop) {
        this.loop = loop;
    }

    EventLoop loop() {
        return loop;
    }

    /** Waits for the loop, so that agents start no faster than it can serve them. */
    void add(SwarmAgent agent) {
        loop.submit(() -> agents.put(agent.id(), agent)).syncUninterruptibly();
    }

    /** Silences these members. The others suspect them, and burn the fuse a while later. */
    public void lose(List<Member> members) {
        List<MemberId> lost =
                members.stream().map(member -> new MemberId(member.uid())).toList();
        loop.execute(() -> {
            lost.stream().map(agents::get).forEach(SwarmAgent::lose);
            fail(lost, (epoch, nanos) -> {});
        });
    }

    /** Lets the lost members reach the operator again. */
    public void restore() {
        loop.execute(() -> agents.values().stream()
                .map(SwarmAgent::wire)
                .filter(Wire::isCut)
                .forEach(Wire::restore));
    }

    /** Ends the member's agent after a planned leave. */
    public void leave(Member member) {
        loop.execute(() -> Optional.ofNullable(agents.remove(new MemberId(member.uid())))
                .ifPresent(agent -> {
                    agents.values().forEach(other -> other.left(agent.id()));
                    agent.lose();
                    agent.wire().disconnect();
                }));
    }

    /** Ends the member's agent without a word to the others. */
    public void end(Member member) {
        loop.execute(() -> Optional.ofNullable(agents.remove(new MemberId(member.uid())))
                .ifPresent(agent -> {
                    agent.lose();
                    agent.wire().disconnect();
                }));
    }

    /** Returns whether exactly that many agents are intact with a roster of that size. */
    public boolean isIntact(int members) {
        return CompletableFuture.supplyAsync(
                        () -> agents.values().stream()
                                        .filter(SwarmAgent::intact)
                                        .flatMap(agent -> agent.roster().stream())
                                        .filter(roster -> roster.size() == members)
                                        .count()
                                == members,
                        loop)
                .join();
    }

    /** Returns {@link System#nanoTime()} when members last became intact. */
    public long intactAtNanos() {
        return intactAtNanos;
    }

    /** Returns the epoch in which members last became intact; 0 before the first. */
    public long intactEpoch() {
        return intactEpoch;
    }

    /** Returns the epochs that the members have burnt. */
    public Set<GroupEpoch> burnt() {
        return Set.copyOf(burnt);
    }

    /** Returns the epochs that the operator ended for a member that was intact in them. */
    public Set<GroupEpoch> takenAway() {
        return Set.copyOf(takenAway);
    }

    void takenAway(GroupEpoch epoch) {
        takenAway.add(epoch);
    }

    /** Returns how many restarts in place the operator has ordered. No group of the swarm asks for any. */
    public int restartOrders() {
        return restartOrders.get();
    }

    void ordered() {
        restartOrders.incrementAndGet();
    }

    boolean isReachable(MemberId member) {
        SwarmAgent agent = agents.get(member);
        return agent != null && !agent.wire().isCut();
    }

    /** An agent took a roster. */
    void acknowledged(SwarmAgent agent, Roster roster, boolean begins) {
        if (agent.intact()) {
            return;
        }
        List<SwarmAgent> others = agents.values().stream()
                .filter(a -> a != agent && a.isIn(roster.groupEpoch()))
                .toList();
        if (begins) {
            others.forEach(other -> {
                other.joined(agent.id());
                agent.joined(other.id());
            });
        }
        if (roster.members().stream().allMatch(m -> heard(m.id(), roster.groupEpoch()))) {
            agent.becomeIntact();
            others.forEach(SwarmAgent::becomeIntact);
            intactAtNanos = System.nanoTime();
            intactEpoch = roster.groupEpoch().epoch();
        }
    }

    /** Whether that member is in that epoch. */
    boolean heard(MemberId member, GroupEpoch groupEpoch) {
        SwarmAgent agent = agents.get(member);
        return agent != null && agent.isIn(groupEpoch);
    }

    /**
     * Suspects that member, and burns the fuse of the epoch in force a while later. Does nothing if the fuse is not
     * intact. From any thread.
     *
     * @param subject the member's place in the group
     * @param burning takes the epoch and {@link System#nanoTime()} of the verdict, before the first agent tells of it
     */
    void burn(int subject, ObjLongConsumer<GroupEpoch> burning) {
        loop.execute(() -> fail(List.of(new ArrayList<>(agents.keySet()).get(subject)), burning));
    }

    private void fail(List<MemberId> subjects, ObjLongConsumer<GroupEpoch> burning) {
        agents.values().stream()
                .flatMap(agent -> agent.roster().stream())
                .findFirst()
                .ifPresent(roster -> {
                    WatchGraph graph = new WatchGraph(roster.ringEpoch(), roster.members(), SwarmAgent.OBSERVERS);
                    subjects.forEach(subject -> graph.observersOf(subject).stream()
                            .map(agents::get)
                            .forEach(observer -> observer.suspect(subject)));
                });
        loop.schedule(() -> verdict(subjects, burning), SUSPICION_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    private void verdict(List<MemberId> about, ObjLongConsumer<GroupEpoch> burning) {
        List<SwarmAgent> intact = agents.values().stream()
                .filter(agent -> agent.intact() && agent.roster().isPresent())
                .toList();
        if (intact.isEmpty()) {
            return;
        }
        GroupEpoch epoch = intact.get(0).roster().orElseThrow().groupEpoch();
        burnt.add(epoch);
        burning.accept(epoch, System.nanoTime());
        MemberId origin = intact.get(0).id();
        intact.forEach(a -> a.burn(about, origin, DETECTION_NANOS));
    }
}
