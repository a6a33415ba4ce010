package dev.fusebox.agent.loop;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs a group's members on Netty's event loops, on one virtual clock and without sockets. A message is queued until
 * the receiver's loop reads. The test drives the loops.
 */
public final class VirtualLoops {
    static final String GROUP = "g";

    final MockTicker time = Ticker.newMockTicker();
    private final Map<MemberId, Station> stations = new TreeMap<>();

    public VirtualLoops(String... names) {
        time.advanceMillis(1_000);
        for (String name : names) {
            stations.put(new MemberId(name), new Station(new MemberId(name)));
        }
    }

    public Station station(String name) {
        return station(new MemberId(name));
    }

    private Station station(MemberId id) {
        return Objects.requireNonNull(stations.get(id));
    }

    /** Returns a roster of all members, each on its own node. */
    Roster roster() {
        List<RosterMember> members = stations.keySet().stream()
                .map(id -> new RosterMember(id, id.value(), id.value() + ":1", "node-" + id, "", 1))
                .toList();
        return new Roster(new GroupEpoch(GROUP, 1), 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    /** Starts all members, gives them the roster, and advances three seconds. */
    public VirtualLoops formed() {
        stations.values().forEach(station -> {
            station.begin();
            station.loop.accept(new Input.RosterReceived(roster()));
        });
        run(3_000);
        return this;
    }

    public void run(int milliseconds) {
        run(milliseconds, station -> true);
    }

    /** Advances time while one member is starved of CPU and the others run. */
    void runWithout(Station waiting, int milliseconds) {
        run(milliseconds, station -> station != waiting);
    }

    private void run(int milliseconds, Predicate<Station> runs) {
        for (int i = 0; i < milliseconds; i++) {
            time.advanceMillis(1);
            stations.values().stream().filter(runs).forEach(Station::turn);
        }
    }

    /** One member: its event loop reads here what others sent. */
    public final class Station implements PeerLinks, IoHandler {
        final MemberId id;
        final ManualIoEventLoop eventLoop;
        public final ProtocolLoop loop;
        final List<NoticeListener> listeners = new ArrayList<>();
        final List<Notice> notices = new ArrayList<>();
        /** The messages that this member read and sent, in order. */
        final List<Object> log = new ArrayList<>();

        PersistedState kept = PersistedState.NONE;
        private final Deque<Input> unread = new ArrayDeque<>();
        private final Map<Long, Message.ProbeQuery> asked = new TreeMap<>();
        private boolean dead;

        Station(MemberId id) {
            this.id = id;
            this.eventLoop = new ManualIoEventLoop(null, null, executor -> this, time);
            Member member = new Member(
                    MemberAuthenticator.insecure(id), PersistedState.NONE, new SplittableRandom(7), time.nanoTime());
            this.loop = new ProtocolLoop(member, DelayScheduler.on(eventLoop), time::nanoTime);
        }

        void begin() {
            // A test may run on another thread than the one that set it up.
            eventLoop.setOwningThread(Thread.currentThread());
            listeners.add((notice, at) -> notices.add(notice));
            loop.start(new EffectHandlers(this, state -> kept = state, listeners, report -> {}, counter -> {}));
        }

        /** One iteration of its event loop. */
        void turn() {
            if (!dead) {
                eventLoop.runNow();
            }
        }

        void arrives(Input input) {
            unread.add(input);
        }

        void die() {
            dead = true;
            stations.values().forEach(other -> other.arrives(new Input.StreamClosed(id)));
        }

        public FuseState fuse() {
            return loop.view(GROUP).orElseThrow().fuse();
        }

        @Override
        public int run(IoHandlerContext context) {
            int read = 0;
            for (Input next = unread.poll(); next != null; next = unread.poll()) {
                log.add(next);
                loop.accept(next);
                read++;
            }
            return read;
        }

        @Override
        public void send(MemberId to, Message message) {
            log.add(message);
            station(to).arrives(new Input.Received(id, message));
        }

        @Override
        public void connectProbe(String address, MemberId subject, long nonce, long timeoutNanos) {
            arrives(
                    station(subject).dead
                            ? new Input.FreshProbeRefused(subject, nonce)
                            : new Input.FreshProbeAccepted(subject, nonce));
        }

        @Override
        public void sendFreshProbe(String address, Message.ProbeQuery query, long timeoutNanos) {
            Station subject = station(query.subject());
            if (subject.dead) {
                arrives(new Input.FreshProbeRefused(subject.id, query.nonce()));
            } else {
                subject.asked.put(query.nonce(), query);
                subject.arrives(new Input.FreshProbeReceived(query.nonce(), query));
            }
        }

        @Override
        public void answerFreshProbe(long callToken, Message.ProbeReply reply) {
            Message.ProbeQuery query = Objects.requireNonNull(asked.remove(callToken));
            station(query.asker()).arrives(new Input.FreshProbeAnswered(id, reply));
        }

        @Override
        public void dial(MemberId peer, String address) {
            if (station(peer).dead) {
                arrives(new Input.StreamClosed(peer));
            } else {
                arrives(new Input.StreamOpened(peer));
                station(peer).arrives(new Input.StreamOpened(id));
            }
        }

        @Override
        public void drop(MemberId peer) {
            station(peer).arrives(new Input.StreamClosed(id));
        }

        @Override
        public IoRegistration register(IoHandle handle) {
            throw new UnsupportedOperationException("there are no sockets");
        }

        @Override
        public void wakeup() {}

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return false;
        }
    }
}
