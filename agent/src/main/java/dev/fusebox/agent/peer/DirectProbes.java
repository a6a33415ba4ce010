package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.agent.wire.ProbeCodec;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.ProbeQuery;
import dev.fusebox.proto.v1.ProbeReply;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends direct probes, each on a new connection that ends with the probe. The number in flight is limited.
 *
 * <p>A host accepts connections even if the listening process gets no CPU. So a probe has two stages: the host accepts
 * a TCP connection, and then the process answers a gRPC call. The first stage is cheap, which matters because all
 * survivors probe at once when a process dies; a gRPC channel costs many times more. While a call is pending, no second
 * one is sent on the same path: it would only add to the backlog of a slow process. A helper calls once for each round
 * of the asker, because its reply counts for no other.
 *
 * <p>A refusal counts only if the member's supervisor port is closed too. While that port is open, the member looks
 * like one whose agent has stalled: its host accepts, and nothing answers.
 */
final class DirectProbes {
    /** Enough for a few probes per round in a full mesh of sixteen, plus the maximum number of case subjects. */
    static final int MAX_AT_ONCE = 96;

    /** Deadline of a probe call. Outlasts the probe round, because a late reply still counts. */
    private static final long ANSWER_TIMEOUT_NANOS = Nanos.ofMillis(5_000);

    /** Least deadline of a helper's call. Outlasts the asker's round also if the helper waits for CPU time. */
    private static final long HELPER_TIMEOUT_NANOS = Nanos.ofMillis(1_000);

    private final MemberId self;
    private final PeerChannels channels;
    private final MemberAddresses members;
    private final Consumer<Input> inputs;
    private final AgentCounters counts;
    private final Map<Path, ProbeCall> waiting = new HashMap<>();
    private int inFlight;

    /** Identifies a pending probe call. The round is the nonce for a helper's call, and otherwise 0. */
    private record Path(MemberId asker, MemberId subject, PeerAddress address, long round) {}

    DirectProbes(
            MemberId self,
            PeerChannels channels,
            MemberAddresses members,
            Consumer<Input> inputs,
            AgentCounters counts) {
        this.self = self;
        this.channels = channels;
        this.members = members;
        this.inputs = inputs;
        this.counts = counts;
    }

    /** Checks whether the host accepts connections and, if so, probes the process. */
    void send(PeerAddress address, Message.ProbeQuery query, long timeoutNanos) {
        boolean helping = !query.asker().equals(self);
        Path path = new Path(query.asker(), query.subject(), address, helping ? query.nonce() : 0);
        long answerNanos = helping ? Math.max(timeoutNanos, HELPER_TIMEOUT_NANOS) : ANSWER_TIMEOUT_NANOS;
        connectProbe(address.socket(), query.subject(), query.nonce(), timeoutNanos, () -> {
            if (!waiting.containsKey(path)) {
                inFlight++;
                new ProbeCall(path, query, connectMilliseconds(timeoutNanos), answerNanos).ask();
            }
        });
    }

    /** Checks only whether the host accepts connections. */
    void connectProbe(InetSocketAddress address, MemberId subject, long nonce, long timeoutNanos) {
        connectProbe(address, subject, nonce, timeoutNanos, () -> {});
    }

    private void connectProbe(
            InetSocketAddress address, MemberId subject, long nonce, long timeoutNanos, Runnable onAccepted) {
        if (inFlight >= MAX_AT_ONCE) {
            counts.count(DropReason.PROBE_LIMIT);
            inputs.accept(new Input.FreshProbeNotSent(subject, nonce));
            return;
        }
        inFlight++;
        channels.connectProbe(address, connectMilliseconds(timeoutNanos)).addListener(connected -> {
            inFlight--;
            if (connected.isSuccess()) {
                onAccepted.run();
                inputs.accept(new Input.FreshProbeAccepted(subject, nonce));
            } else if (refused(connected.cause())) {
                onRefused(address, subject, nonce, connectMilliseconds(timeoutNanos));
            }
        });
    }

    private void onRefused(InetSocketAddress address, MemberId subject, long nonce, int connectMilliseconds) {
        Runnable refused = () -> inputs.accept(new Input.FreshProbeRefused(subject, nonce));
        Runnable accepted = () -> inputs.accept(new Input.FreshProbeAccepted(subject, nonce));
        Optional<InetSocketAddress> port = members.supervisorPort(address);
        if (port.isEmpty()) {
            refused.run();
            return;
        }
        inFlight++;
        // Half of the time, so that a refusal still arrives within its round.
        new SupervisorProbe(channels, accepted, refused)
                .send(port.get(), connectMilliseconds / 2)
                .addListener(done -> inFlight--);
    }

    private static int connectMilliseconds(long timeoutNanos) {
        return Math.clamp(Nanos.toMillis(timeoutNanos), 1, PeerChannels.CONNECT_TIMEOUT_MILLISECONDS);
    }

    private final class ProbeCall extends ClientCall.Listener<Optional<ProbeReply>> {
        private final Path path;
        private final Message.ProbeQuery query;
        private final int connectMilliseconds;
        private final ManagedChannel channel;
        private final ClientCall<Optional<ProbeQuery>, Optional<ProbeReply>> call;
        private boolean accepted;
        private Optional<Message.ProbeReply> reply = Optional.empty();

        ProbeCall(Path path, Message.ProbeQuery query, int connectMilliseconds, long answerNanos) {
            this.path = path;
            this.query = query;
            this.connectMilliseconds = connectMilliseconds;
            this.channel = channels.open(path.address, connectMilliseconds, () -> accepted = true);
            this.call = channel.newCall(
                    PeerGrpcMethods.PROBE, CallOptions.DEFAULT.withDeadlineAfter(answerNanos, TimeUnit.NANOSECONDS));
        }

        void ask() {
            waiting.put(path, this);
            call.start(this, new Metadata());
            call.request(1);
            call.sendMessage(Optional.of(ProbeCodec.encode(query)));
            call.halfClose();
        }

        @Override
        public void onMessage(Optional<ProbeReply> answer) {
            // Another pod may have the subject's address by now, and a certificate of its own.
            boolean isOther = PeerGrpcMethods.peerIdentity(call.getAttributes())
                    .filter(name -> !name.isAgentOf(query.subject().value()))
                    .isPresent();
            reply = isOther ? Optional.empty() : answer.flatMap(ProbeCodec::reply);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            inFlight--;
            waiting.remove(path, this);
            channel.shutdownNow();
            if (status.isOk()) {
                reply.ifPresentOrElse(
                        answer -> inputs.accept(new Input.FreshProbeAnswered(query.subject(), answer)),
                        () -> inputs.accept(new Input.Malformed(query.subject())));
            } else if (status.getCode() == Status.Code.UNAVAILABLE
                    && !isTlsFailure(status.getCause())
                    && (accepted || refused(status.getCause()))) {
                // An accepted connection ends without a reply only if the peer closed it; gRPC does not always report
                // how.
                onRefused(path.address.socket(), query.subject(), query.nonce(), connectMilliseconds);
            }
        }
    }

    /** Returns whether TLS failed because one side rejected the other. That shows only that both are alive. */
    private static boolean isTlsFailure(@Nullable Throwable failure) {
        boolean tls = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ClosedChannelException || cause instanceof SocketException) {
                return false;
            }
            tls |= cause instanceof SSLException;
        }
        return tls;
    }

    /** Returns whether the host refused or reset the connection. A missing route or a timeout is inconclusive. */
    static boolean refused(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof ConnectException && message.contains("refused")) {
                return true;
            }
            if (cause instanceof SocketException && message.contains("reset")) {
                return true;
            }
        }
        return false;
    }
}
