package dev.fusebox.core.member;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Several members in one test, on a virtual clock and a network that can be broken: clock, scheduler and links in one.
 * Runs only when told. Member {@code mI} lives on node {@code nJ}, dealt out round robin. As with TCP, a stream loses
 * nothing: what the network loses comes later, in order, and sending to a peer that hung up closes the stream. A host
 * accepts connections while its process is stalled.
 */
final class VirtualGroup {
    static final String GROUP = "g";
    private static final long DELAY_NANOS = 500_000;

    /** Retransmission delay of a stream. */
    private static final long SENT_AGAIN_NANOS = Nanos.ofMillis(200);

    final Map<MemberId, Node> nodes = new TreeMap<>();
    final Map<MemberId, List<Told>> told = new TreeMap<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<Path, Half> streams = new LinkedHashMap<>();
    private final Random random;
    private final int nodeCount;
    private BiPredicate<MemberId, MemberId> lost = (from, to) -> false;
    private long nowNanos = Nanos.ofMillis(1_000);
    private long eventNumber;
    private Listener onSend = (at, from, to, message) -> {};

    record Told(long atNanos, Notice notice) {}

    /** Sees what members send, whether it arrives or not. */
    interface Listener {
        void sent(long atNanos, MemberId from, MemberId to, Message message);
    }

    private record Event(long atNanos, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(number, other.number);
        }
    }

    record Path(MemberId from, MemberId to) {
        /** A record's own hash has the factor of a string's, so the paths of a large group would collide. */
        @Override
        public int hashCode() {
            return 1_000_003 * from.hashCode() + to.hashCode();
        }

        Path back() {
            return new Path(to, from);
        }
    }

    /** One end of a stream, for as long as its owner keeps it. */
    private final class Half {
        final Path path;
        final Deque<Message> unsent = new ArrayDeque<>();

        Half(Path path) {
            this.path = path;
        }

        void send(Message message) {
            unsent.add(message);
            if (unsent.size() == 1) {
                transmit();
            }
        }

        private void transmit() {
            while (streams.get(path) == this && !unsent.isEmpty()) {
                if (lost.test(path.from, path.to)) {
                    schedule(nowNanos + SENT_AGAIN_NANOS, this::transmit);
                    return;
                }
                Message message = unsent.remove();
                if (streams.containsKey(path.back())) {
                    later(() -> node(path.to).give(new Input.Received(path.from, message)));
                } else {
                    later(this::broken);
                }
            }
        }

        /** The other end is gone, and this one hears of it. */
        void broken() {
            if (streams.remove(path, this)) {
                node(path.from).give(new Input.StreamClosed(path.to));
            }
        }
    }

    /** One member's machine. */
    final class Node {
        final MemberId id;
        final Deque<Input> waiting = new ArrayDeque<>();
        final Map<Long, Call> calls = new HashMap<>();
        Member member;
        PersistedState kept = PersistedState.NONE;
        final Map<MetricCounter, Integer> counts = new EnumMap<>(MetricCounter.class);
        boolean dead;
        /** Whether the host accepts probes while the agent is dead, as it does while fusebox-run has a command. */
        boolean supervised;

        boolean paused;
        boolean atProbeLimit;
        /** Number of connections that probes opened to this host. */
        int probeConnections;

        int dials;
        int wakeUps;
        long nextToken;
        long timerAtNanos = Nanos.NEVER;

        Node(MemberId id) {
            this.id = id;
            start();
        }

        void start() {
            dead = false;
            member = new Member(MemberAuthenticator.insecure(id), kept, new Random(random.nextLong()), nowNanos);
            carryOut(member.start());
        }

        void give(Input input) {
            if (dead) {
                return;
            }
            if (paused) {
                waiting.add(input);
                return;
            }
            carryOut(member.handle(input, nowNanos));
        }

        /**
         * Returns whether the member is in one of this node's rosters. Transports refuse streams from other members.
         */
        boolean knows(MemberId other) {
            return member.rosters().stream().anyMatch(roster -> roster.contains(other));
        }

        private void carryOut(List<Effect> effects) {
            effects.forEach(effect -> perform(this, effect));
            armTimer();
        }

        private void armTimer() {
            long at = member.nextDeadlineNanos();
            if (at != timerAtNanos && at != Nanos.NEVER) {
                timerAtNanos = at;
                schedule(at, () -> {
                    if (timerAtNanos == at && !paused) {
                        timerAtNanos = Nanos.NEVER;
                        wakeUps++;
                        give(new Input.TimerFired());
                    }
                });
            }
        }

        /** Delivers all pending input before any deadline is checked. */
        private void catchUp() {
            while (!waiting.isEmpty()) {
                member.receive(waiting.remove(), nowNanos).forEach(effect -> perform(this, effect));
            }
            carryOut(member.advance(nowNanos));
        }
    }

    private record Call(MemberId caller, long untilNanos) {}

    VirtualGroup(int members, int nodeCount, long seed) {
        this.random = new Random(seed);
        this.nodeCount = nodeCount;
        for (int i = 0; i < members; i++) {
            add(i);
        }
    }

    static MemberId m(int number) {
        return new MemberId("m" + number);
    }

    void add(int number) {
        told.put(m(number), new ArrayList<>());
        nodes.put(m(number), new Node(m(number)));
    }

    RosterMember entry(int number, long joinedRevision) {
        String node = "n" + number % nodeCount;
        return new RosterMember(m(number), "m" + number, "m" + number + ":1", node, "", joinedRevision);
    }

    Roster roster(long epoch, long revision, int... numbers) {
        return roster(new GroupEpoch(GROUP, epoch), revision, DetectionSettings.DEFAULTS, Fate.NOTIFY, numbers);
    }

    Roster roster(GroupEpoch groupEpoch, long revision, DetectionSettings detection, Fate fate, int... numbers) {
        List<RosterMember> members = new ArrayList<>();
        for (int number : numbers) {
            members.add(entry(number, 1));
        }
        return new Roster(groupEpoch, revision, members, detection, fate, false);
    }

    static int[] upTo(int members) {
        int[] numbers = new int[members];
        for (int i = 0; i < members; i++) {
            numbers[i] = i;
        }
        return numbers;
    }

    /** Everyone gets the roster, the group forms, and ten seconds of calm pass. */
    VirtualGroup formed() {
        return formed(roster(1, 1, upTo(nodes.size())));
    }

    VirtualGroup formed(Roster roster) {
        roster.members().forEach(m -> node(m.id()).give(new Input.RosterReceived(roster)));
        run(10_000);
        return this;
    }

    void give(int number, Input input) {
        node(number).give(input);
    }

    Node node(int number) {
        return node(m(number));
    }

    private Node node(MemberId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    private List<Told> toldTo(MemberId id) {
        return Objects.requireNonNull(told.get(id));
    }

    long now() {
        return nowNanos;
    }

    void run(long milliseconds) {
        long end = nowNanos + Nanos.ofMillis(milliseconds);
        while (!events.isEmpty() && events.peek().atNanos <= end) {
            Event event = events.poll();
            nowNanos = Math.max(nowNanos, event.atNanos);
            event.action.run();
        }
        nowNanos = end;
    }

    /** Runs the action once that much virtual time has passed. */
    void after(long milliseconds, Runnable action) {
        schedule(nowNanos + Nanos.ofMillis(milliseconds), action);
    }

    void onSend(Listener listener) {
        onSend = listener;
    }

    /** How often that member counted this. */
    int count(int number, MetricCounter counter) {
        return node(number).counts.getOrDefault(counter, 0);
    }

    /** Messages from one to the other are lost where this says so, silently. */
    void lose(BiPredicate<MemberId, MemberId> rule) {
        lost = rule;
    }

    void cut(Set<MemberId> component) {
        lose((from, to) -> component.contains(from) != component.contains(to));
    }

    void heal() {
        lose((from, to) -> false);
    }

    void kill(int number) {
        Node victim = node(number);
        victim.dead = true;
        List.copyOf(streams.keySet()).stream()
                .filter(path -> path.from.equals(victim.id))
                .forEach(this::hangUp);
    }

    private void hangUp(Path path) {
        Half other = streams.get(path.back());
        if (streams.remove(path) != null && other != null && !lost.test(path.from, path.to)) {
            later(other::broken);
        }
    }

    void restart(int number) {
        node(number).waiting.clear();
        node(number).timerAtNanos = Nanos.NEVER;
        node(number).start();
    }

    void pause(int number) {
        node(number).paused = true;
    }

    void resume(int number) {
        Node node = node(number);
        node.paused = false;
        node.timerAtNanos = Nanos.NEVER;
        node.wakeUps++;
        node.catchUp();
    }

    /** Gives the input to every member, as the operator does. */
    void giveAll(Input input) {
        nodes.values().forEach(node -> node.give(input));
    }

    /** Returns the kinds of the verdicts about the subject that the member was notified of. */
    List<VerdictKind> verdicts(int number, int subject) {
        return notices(number, Notice.MemberFailed.class).stream()
                .map(Notice.MemberFailed::verdict)
                .filter(verdict -> verdict.subject().equals(m(subject)))
                .map(Verdict::kind)
                .toList();
    }

    FuseState fuse(int number) {
        return view(number, GROUP).fuse();
    }

    GroupView view(int number, String group) {
        return node(number).member.view(group, nowNanos).orElseThrow();
    }

    /** Returns the burns that the member was notified of. */
    List<Notice.FuseBurnt> burns(int number) {
        return notices(number, Notice.FuseBurnt.class);
    }

    <N extends Notice> List<N> notices(int number, Class<N> type) {
        return toldTo(m(number)).stream()
                .filter(t -> type.isInstance(t.notice))
                .map(t -> type.cast(t.notice))
                .toList();
    }

    /** When that member was told of its first burn. */
    long burntAtNanos(int number) {
        return toldTo(m(number)).stream()
                .filter(t -> t.notice instanceof Notice.FuseBurnt)
                .findFirst()
                .orElseThrow(() -> new AssertionError("m" + number + " was not told"))
                .atNanos;
    }

    private void perform(Node node, Effect effect) {
        switch (effect) {
            case Effect.Send send -> {
                onSend.sent(nowNanos, node.id, send.to(), send.message());
                Optional.ofNullable(streams.get(new Path(node.id, send.to()))).ifPresent(s -> s.send(send.message()));
            }
            case Effect.SendFreshProbe probe
            when node.atProbeLimit ->
                later(() -> node.give(new Input.FreshProbeNotSent(
                        probe.query().subject(), probe.query().nonce())));
            case Effect.ConnectProbe probe
            when node.atProbeLimit ->
                later(() -> node.give(new Input.FreshProbeNotSent(probe.subject(), probe.nonce())));
            case Effect.SendFreshProbe probe -> freshProbe(node, probe);
            case Effect.ConnectProbe connectProbe -> {
                Node subject = node(connectProbe.subject());
                subject.probeConnections++;
                if (!lost.test(node.id, subject.id) && !lost.test(subject.id, node.id)) {
                    later(() -> later(() -> node.give(
                            subject.dead && !subject.supervised
                                    ? new Input.FreshProbeRefused(subject.id, connectProbe.nonce())
                                    : new Input.FreshProbeAccepted(subject.id, connectProbe.nonce()))));
                }
            }
            case Effect.AnswerFreshProbe answer -> {
                Call call = node.calls.remove(answer.callToken());
                if (call != null && nowNanos < call.untilNanos && !lost.test(node.id, call.caller)) {
                    later(() -> node(call.caller).give(new Input.FreshProbeAnswered(node.id, answer.reply())));
                }
            }
            case Effect.Dial dial -> {
                node.dials++;
                dial(node, dial.peer());
            }
            case Effect.Drop drop -> hangUp(new Path(node.id, drop.peer()));
            case Effect.Persist persist -> node.kept = persist.state();
            case Effect.Notify tell -> toldTo(node.id).add(new Told(nowNanos, tell.notice()));
            case Effect.Report report -> {}
            case Effect.Count count -> node.counts.merge(count.counter(), 1, Integer::sum);
        }
    }

    private void freshProbe(Node from, Effect.SendFreshProbe probe) {
        ProbeQuery query = probe.query();
        long untilNanos = nowNanos + probe.timeoutNanos();
        Node subject = node(query.subject());
        subject.probeConnections++;
        if (lost.test(from.id, query.subject()) || lost.test(query.subject(), from.id)) {
            return;
        }
        later(() -> {
            if (subject.dead && !subject.supervised) {
                later(() -> from.give(new Input.FreshProbeRefused(subject.id, query.nonce())));
            } else {
                later(() -> from.give(new Input.FreshProbeAccepted(subject.id, query.nonce())));
                long token = ++subject.nextToken;
                subject.calls.put(token, new Call(from.id, untilNanos));
                subject.give(new Input.FreshProbeReceived(token, query));
            }
        });
    }

    private void dial(Node from, MemberId to) {
        Node peer = node(to);
        if (lost.test(from.id, to) || lost.test(to, from.id)) {
            return;
        }
        later(() -> {
            if (peer.dead || !peer.knows(from.id)) {
                later(() -> from.give(new Input.StreamClosed(to)));
            } else if (!peer.paused) {
                open(new Path(from.id, to));
                open(new Path(to, from.id));
                peer.give(new Input.StreamOpened(from.id));
                from.give(new Input.StreamOpened(to));
            }
        });
    }

    private void open(Path path) {
        streams.put(path, new Half(path));
    }

    private void later(Runnable action) {
        schedule(nowNanos + DELAY_NANOS, action);
    }

    private void schedule(long atNanos, Runnable action) {
        events.add(new Event(atNanos, eventNumber++, action));
    }
}
