package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.IdentityGrpc;
import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.stub.StreamObserver;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** During a flood agents attach, are heard and are pushed to, and the memory for buffers stays bounded. */
@Timeout(300)
class FloodTest {
    private static final String ATTACH = OperatorIngestGrpc.getAttachMethod().getFullMethodName();
    private static final String CERTIFY = IdentityGrpc.getCertifyMethod().getFullMethodName();
    private static final int MESSAGE = 200_000;
    private static final int CONNECTIONS = 600;

    /** The operator may use 64 MiB; with what the flood of 120 MB may take there must be room for agents. */
    private static final long MAX_GROWTH = 40 * 1024 * 1024;

    private final RecordingListener listener = new RecordingListener();
    private final Semaphore requests = new Semaphore(0);
    private final List<RawCall> calls = new ArrayList<>();
    private final AgentGateway gateway = new AgentGateway(
            0,
            TransportCredentials.insecure(),
            listener,
            AgentAttachGate.OPEN,
            listener::drops,
            listener::quarantined,
            List.of(new WaitingIdentity().bindService()),
            System::nanoTime);
    private int agents;

    FloodTest() throws IOException {}

    /** Takes its time for each answer. */
    private final class WaitingIdentity extends IdentityGrpc.IdentityImplBase {
        @Override
        public void certify(CertificateRequest request, StreamObserver<CertificateReply> answer) {
            requests.release();
        }
    }

    @AfterEach
    void close() throws IOException {
        for (RawCall call : calls) {
            call.close();
        }
        gateway.close();
    }

    private void agentIsServed() throws InterruptedException {
        String uid = "agent-" + ++agents;
        try (FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(FakeAgent.hello(uid)).send(FakeAgent.report("shop/cart", 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("attached " + uid);
            assertThat(listener.next()).isEqualTo(uid + " GROUP");
            gateway.push(uid, OperatorMessage.getDefaultInstance());
            agent.hears();
        }
        assertThat(listener.next()).isEqualTo("detached " + uid);
    }

    /** Buffers that the JDK counts, and those that the transport counts itself. */
    private static long bufferBytes() {
        long counted = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return counted + Math.max(0, PlatformDependent.usedDirectMemory());
    }

    private interface Attack {
        void on(RawCall call) throws IOException;
    }

    private void flood(String method, Attack attack) throws Exception {
        agentIsServed();
        long before = bufferBytes();
        for (int i = 0; i < CONNECTIONS; i++) {
            try {
                RawCall call = new RawCall("127.0.0.2", gateway.port(), method);
                calls.add(call);
                attack.on(call);
            } catch (SocketException closed) {
                // The operator had enough of this connection.
            }
            if (i % 50 == 0) {
                agentIsServed();
                assertThat(bufferBytes() - before).isLessThan(MAX_GROWTH);
            }
        }
        for (RawCall call : calls) {
            call.isClosed();
        }
    }

    @Test
    void gatewayServesAgentsInBoundedMemoryDuringAFloodOfUnfinishedMessages() throws Exception {
        flood(ATTACH, call -> call.sendsAllButTheEnd(MESSAGE));
    }

    @Test
    void gatewayServesAgentsInBoundedMemoryDuringAFloodOfUnfinishedCertificateRequests() throws Exception {
        flood(CERTIFY, call -> call.sendsAllButTheEnd(MESSAGE));
        assertThat(requests.availablePermits()).isZero();
    }

    @Test
    void gatewayServesAgentsInBoundedMemoryDuringAFloodOfSilentCalls() throws Exception {
        flood(ATTACH, call -> {});
    }

    @Test
    void pendingCertificateRequestsDoNotCountTowardThePerAddressConnectionLimit() throws Exception {
        int waiting = ConnectionLimits.MAX_PER_ADDRESS + 1;
        for (int i = 0; i < waiting; i++) {
            RawCall call = new RawCall("127.0.0.1", gateway.port(), CERTIFY);
            calls.add(call);
            call.sendsAll();
            assertThat(requests.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
        agentIsServed();
    }
}
