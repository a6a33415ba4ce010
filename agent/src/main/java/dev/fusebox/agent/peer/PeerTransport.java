package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.loop.PeerLinks;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import io.grpc.Server;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** All communication with other agents. On the loop's thread, except for {@link #listen}. */
public final class PeerTransport implements PeerLinks {
    private final EventLoop eventLoop;
    private final TlsCredentials credentials;
    private final Consumer<Input> inputs;
    private final AgentCounters counts;
    private final MemberAddresses memberAddresses;
    private final LongSupplier clock;
    private final PeerChannels channels;
    private final PeerStreams peerStreams;
    private final DirectProbes directProbes;
    private final IncomingProbes incomingProbes;

    /**
     * Creates a transport without connections.
     *
     * @param inputs receives the transport's events, on the loop's thread
     * @param known whether a member is in a roster
     * @param certified whether the roster shows certificates for both that member and this one; plain text from that
     *     member is then rejected
     * @param memberAddresses the addresses of the members in all rosters
     * @param clock monotonic nanoseconds
     */
    public PeerTransport(
            EventLoop eventLoop,
            TlsCredentials credentials,
            Consumer<Input> inputs,
            Predicate<MemberId> known,
            Predicate<MemberId> certified,
            MemberAddresses memberAddresses,
            LongSupplier clock,
            AgentCounters counts) {
        this.eventLoop = eventLoop;
        this.credentials = credentials;
        this.inputs = inputs;
        this.counts = counts;
        this.memberAddresses = memberAddresses;
        this.clock = clock;
        this.channels = new PeerChannels(eventLoop, credentials);
        this.peerStreams = new PeerStreams(credentials, known, certified, inputs, counts);
        this.directProbes = new DirectProbes(credentials.identity().self(), channels, memberAddresses, inputs, counts);
        this.incomingProbes = new IncomingProbes(eventLoop, credentials.identity(), inputs, counts);
    }

    /** Listens for peers. Call from outside the loop's thread. */
    public Server listen(InetSocketAddress address) throws IOException {
        return new PeerServer(
                        eventLoop,
                        peerStreams,
                        incomingProbes,
                        new UnknownCallerLimit(memberAddresses, clock),
                        new UnknownCallerLimit(memberAddresses, clock),
                        counts)
                .listen(address, credentials);
    }

    @Override
    public void send(MemberId to, Message message) {
        peerStreams.send(to, message);
    }

    @Override
    public void sendFreshProbe(String address, Message.ProbeQuery query, long timeoutNanos) {
        checked(address).ifPresent(socket -> directProbes.send(socket, query, timeoutNanos));
    }

    @Override
    public void connectProbe(String address, MemberId subject, long nonce, long timeoutNanos) {
        checked(address).ifPresent(socket -> directProbes.connectProbe(socket.socket(), subject, nonce, timeoutNanos));
    }

    @Override
    public void answerFreshProbe(long callToken, Message.ProbeReply reply) {
        incomingProbes.answer(callToken, reply);
    }

    @Override
    public void dial(MemberId peer, String address) {
        Optional<PeerAddress> socket = checked(address);
        if (socket.isEmpty()) {
            inputs.accept(new Input.StreamClosed(peer));
            return;
        }
        DialledStream.dial(peer, channels.open(socket.get()), peerStreams, counts, eventLoop);
    }

    @Override
    public void drop(MemberId peer) {
        peerStreams.drop(peer);
    }

    /** Ends all streams. */
    public void close() {
        peerStreams.dropAll();
    }

    private Optional<PeerAddress> checked(String address) {
        Optional<PeerAddress> socket = PeerAddress.parse(address);
        if (socket.isEmpty()) {
            counts.count(DropReason.ADDRESS);
        }
        return socket;
    }
}
