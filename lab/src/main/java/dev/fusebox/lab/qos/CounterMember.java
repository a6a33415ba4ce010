package dev.fusebox.lab.qos;

import dev.fusebox.core.detect.CounterExchange;
import dev.fusebox.core.detect.GossipCounter;
import dev.fusebox.core.detect.HeartbeatPath;
import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** One member of a {@link CounterNetwork}. Runs a counter-based detector and addresses its peers by index. */
final class CounterMember implements CounterExchange.Group {
    /** The ring distances of a member's neighbours, chosen so that two hops reach the other members. */
    private static final List<Integer> DISTANCES = List.of(1, 3, 8, 13, 15);

    private final List<MemberId> ids;
    private final List<MemberId> reachable;
    private final CounterExchange exchange;
    private final RandomGenerator random;
    private final long[] counters;

    /** A message for the member with the given index. */
    record Send(int to, CounterExchange.Payload payload) {}

    private CounterMember(
            List<MemberId> ids, List<MemberId> reachable, CounterExchange exchange, RandomGenerator random) {
        this.ids = ids;
        this.reachable = reachable;
        this.exchange = exchange;
        this.random = random;
        this.counters = new long[ids.size()];
    }

    static CounterMember ofPath(int self, List<MemberId> ids, RandomGenerator random) {
        List<MemberId> neighbours =
                DISTANCES.stream().map(d -> ids.get((self + d) % ids.size())).toList();
        return new CounterMember(ids, neighbours, new HeartbeatPath(ids.get(self), HeartbeatPath.PATH_LENGTH), random);
    }

    static CounterMember ofGossip(int self, List<MemberId> ids, int failAfter, RandomGenerator random) {
        List<MemberId> others =
                ids.stream().filter(id -> !id.equals(ids.get(self))).toList();
        return new CounterMember(ids, others, new GossipCounter(ids.get(self), 1, failAfter), random);
    }

    /** Returns the ids m0, m1, ... of a group of the given size. */
    static List<MemberId> ids(int members) {
        return IntStream.range(0, members).mapToObj(i -> new MemberId("m" + i)).toList();
    }

    /** Runs one round and returns the messages to send. */
    List<Send> round() {
        return sends(exchange.round(this, random));
    }

    /** Handles a message and returns the messages to forward. */
    List<Send> receive(int from, CounterExchange.Payload payload) {
        CounterExchange.Heard heard = exchange.receive(ids.get(from), payload, this);
        heard.grown().forEach(member -> counters[ids.indexOf(member)]++);
        return sends(heard.onwards());
    }

    private List<Send> sends(List<CounterExchange.Send> sends) {
        return sends.stream()
                .map(s -> new Send(ids.indexOf(s.to()), s.payload()))
                .toList();
    }

    /** Returns how often the subject's counter has grown. */
    long counter(int subject) {
        return counters[subject];
    }

    @Override
    public boolean contains(MemberId member) {
        return ids.contains(member);
    }

    @Override
    public List<MemberId> reachable() {
        return reachable;
    }
}
