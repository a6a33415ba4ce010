package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import io.grpc.Server;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The transport of one agent on a real socket, with a log where its member would be. */
final class TestAgent implements AutoCloseable {
    final MemberId id;
    final LoopThread loop = new LoopThread();
    final InputLog inputs = new InputLog();
    final AgentCounters counts = new AgentCounters();
    final PeerTransport transport;
    final Server server;
    volatile List<Roster> rosters = List.of();

    TestAgent(String id, String... known) throws Exception {
        this(TlsCredentials.insecure(new MemberId(id)), member -> false, known);
    }

    /** Creates an agent with these credentials, which rejects plain text from certified members. */
    TestAgent(TlsCredentials credentials, Predicate<MemberId> certified, String... known) throws Exception {
        this(credentials, certified, System::nanoTime, known);
    }

    /** Creates an agent with this clock. The agent knows the ids of members, but not their addresses. */
    TestAgent(TlsCredentials credentials, Predicate<MemberId> certified, LongSupplier clock, String... known)
            throws Exception {
        this.id = credentials.identity().self();
        Set<String> members = Set.of(known);
        this.transport = new PeerTransport(
                loop.eventLoop(),
                credentials,
                inputs,
                member -> members.contains(member.value()),
                certified,
                new MemberAddresses(() -> rosters),
                clock,
                counts);
        this.server = transport.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    Message.Hello helloTo(String addressee) {
        return new Message.Hello(1, id, new MemberId(addressee), new Session(1, 1), 0, 0);
    }

    void send(String to, Message message) throws Exception {
        loop.run(() -> transport.send(new MemberId(to), message));
    }

    void dial(TestAgent peer) throws Exception {
        loop.run(() -> transport.dial(peer.id, peer.address()));
    }

    void drop(String peer) throws Exception {
        loop.run(() -> transport.drop(new MemberId(peer)));
    }

    @Override
    public void close() throws Exception {
        loop.run(transport::close);
        server.shutdownNow();
        assertThat(server.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        loop.close();
    }
}
