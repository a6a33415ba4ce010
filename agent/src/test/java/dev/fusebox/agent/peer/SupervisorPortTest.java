package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.agent.supervisor.PatientRosters;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Probes of a member whose peer port refuses. */
@Timeout(60)
class SupervisorPortTest {
    private static final MemberId B = new MemberId("b");
    private static final long SECOND = 1_000_000_000;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final TestAgent observer = new TestAgent("a", "a", "b");
    /** A bound socket that does not listen refuses connections, and keeps other processes off the port. */
    private Socket peerPort = new Socket();

    private ServerSocket supervisor = new ServerSocket();

    SupervisorPortTest() throws Exception {}

    @BeforeEach
    void reserveTwoPortsInARow() throws IOException {
        while (!supervisor.isBound()) {
            peerPort.bind(new InetSocketAddress(LOOPBACK, 0));
            try {
                supervisor.bind(new InetSocketAddress(LOOPBACK, peerPort.getLocalPort() + 1), 1);
            } catch (BindException taken) {
                peerPort.close();
                supervisor.close();
                peerPort = new Socket();
                supervisor = new ServerSocket();
            }
        }
        observer.rosters = List.of(PatientRosters.of(10_000, "127.0.0.1:1", address(0)));
    }

    @AfterEach
    void close() throws Exception {
        observer.close();
        peerPort.close();
        supervisor.close();
    }

    private String address(int offset) {
        return "127.0.0.1:" + (peerPort.getLocalPort() + offset);
    }

    private Input probe(long nonce) throws Exception {
        Message.ProbeQuery query = new Message.ProbeQuery(observer.id, B, nonce, OptionalLong.empty(), List.of());
        observer.loop.run(() -> observer.transport.sendFreshProbe(address(0), query, SECOND));
        return observer.inputs.next();
    }

    @Test
    void probeIsAcceptedWhileTheSupervisorPortIsOpenAndRefusedAfterwards() throws Exception {
        observer.loop.run(() -> observer.transport.connectProbe(address(0), B, 5, SECOND));
        assertThat(observer.inputs.next()).isEqualTo(new Input.FreshProbeAccepted(B, 5));
        try (Socket accepted = supervisor.accept()) {
            assertThatThrownBy(() -> accepted.getInputStream().read()).hasMessageContaining("reset");
        }

        supervisor.close();

        assertThat(probe(6)).isEqualTo(new Input.FreshProbeRefused(B, 6));
    }

    @Test
    void probeIsRefusedWhenTheSupervisorEndsRightAfterItsPortHasAccepted() throws Exception {
        observer.inputs.closeOnInput = Optional.of(supervisor);

        assertThat(probe(5)).isEqualTo(new Input.FreshProbeAccepted(B, 5));
        assertThat(observer.inputs.next()).isEqualTo(new Input.FreshProbeRefused(B, 5));
    }

    @Test
    void probeIsRefusedWhenConnectionsToTheSupervisorPortAreDropped() throws Exception {
        // Linux drops connections once the backlog and one more are waiting.
        try (Socket first = new Socket(LOOPBACK, supervisor.getLocalPort());
                Socket second = new Socket(LOOPBACK, supervisor.getLocalPort())) {
            assertThat(List.of(first, second)).allMatch(Socket::isConnected);
            assertThat(probe(5)).isEqualTo(new Input.FreshProbeRefused(B, 5));
        }
    }

    @Test
    void groupWithAShortUnresponsiveTimeoutIgnoresTheSupervisorPort() throws Exception {
        observer.rosters = List.of(PatientRosters.of(9_999, "127.0.0.1:1", address(0)));

        assertThat(probe(5)).isEqualTo(new Input.FreshProbeRefused(B, 5));
    }

    @Test
    void peerPortOfAnotherMemberIsNoSupervisorPort() throws Exception {
        observer.rosters = List.of(PatientRosters.of(10_000, address(1), address(0)));

        assertThat(probe(5)).isEqualTo(new Input.FreshProbeRefused(B, 5));
    }
}
