package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.Counts;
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
 * Probes on fresh paths: each on a new connection, which ends with it. So many at once and no more.
 *
 * <p>A host takes a connection whether or not the process that listens gets a processor. So each probe has two answers: the host
 * takes a connection, and then the process says that it lives. To look at the host first costs next to nothing, and all survivors do
 * it at once when a process dies; a channel for the question takes many times that. While a question waits no second one joins it,
 * which would only fill the backlog of a process that is behind.
 */
final class DirectProbes {
    /** A full mesh of sixteen, each asked a few times within one round, and the subjects of as many cases as there may be. */
    static final int MAX_AT_ONCE = 96;

    /** How long a question waits once its connection stands: beyond the round that it was asked in, for a late answer is one. */
    private static final long ANSWER_TIMEOUT_NANOS = Nanos.ofMillis(5_000);

    private final PeerChannels channels;
    private final Consumer<Input> inputs;
    private final Counts counts;
    private final Map<Path, ProbeCall> waiting = new HashMap<>();
    private int inFlight;

    /** Between whom a question waits, and where. */
    private record Path(MemberId asker, MemberId subject, PeerAddress address) {}

    DirectProbes(PeerChannels channels, Consumer<Input> inputs, Counts counts) {
        this.channels = channels;
        this.inputs = inputs;
        this.counts = counts;
    }

    /** Looks whether the host takes connections, and asks its process if it does. */
    void send(PeerAddress address, Message.ProbeQuery query, long timeoutNanos) {
        Path path = new Path(query.asker(), query.subject(), address);
        connectProbe(address.socket(), query.subject(), query.nonce(), timeoutNanos, () -> {
            if (!waiting.containsKey(path)) {
                inFlight++;
                new ProbeCall(path, query, connectMilliseconds(timeoutNanos)).ask();
            }
        });
    }

    /** Looks whether the host takes connections. */
    void connectProbe(InetSocketAddress address, MemberId subject, long nonce, long timeoutNanos) {
        connectProbe(address, subject, nonce, timeoutNanos, () -> {});
    }

    private void connectProbe(
            InetSocketAddress address, MemberId subject, long nonce, long timeoutNanos, Runnable onAccepted) {
        if (inFlight >= MAX_AT_ONCE) {
            counts.count(DropReason.PROBE_LIMIT);
            return;
        }
        inFlight++;
        channels.connectProbe(address, connectMilliseconds(timeoutNanos)).addListener(connected -> {
            inFlight--;
            if (connected.isSuccess()) {
                onAccepted.run();
                inputs.accept(new Input.FreshProbeAccepted(subject, nonce));
            } else if (refused(connected.cause())) {
                inputs.accept(new Input.FreshProbeRefused(subject, nonce));
            }
        });
    }

    private static int connectMilliseconds(long timeoutNanos) {
        return Math.clamp(Nanos.toMillis(timeoutNanos), 1, PeerChannels.CONNECT_TIMEOUT_MILLISECONDS);
    }

    private final class ProbeCall extends ClientCall.Listener<Optional<ProbeReply>> {
        private final Path path;
        private final Message.ProbeQuery query;
        private final ManagedChannel channel;
        private final ClientCall<Optional<ProbeQuery>, Optional<ProbeReply>> call;
        private boolean accepted;
        private Optional<Message.ProbeReply> reply = Optional.empty();

        ProbeCall(Path path, Message.ProbeQuery query, int connectMilliseconds) {
            this.path = path;
            this.query = query;
            this.channel = channels.open(path.address, connectMilliseconds, () -> accepted = true);
            this.call = channel.newCall(
                    PeerMethods.PROBE,
                    CallOptions.DEFAULT.withDeadlineAfter(ANSWER_TIMEOUT_NANOS, TimeUnit.NANOSECONDS));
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
            boolean isOther = PeerMethods.peerIdentity(call.getAttributes())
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
                // Once accepted, a connection ends unanswered only where the other side ends it; gRPC does not always
                // say by what.
                inputs.accept(new Input.FreshProbeRefused(query.subject(), query.nonce()));
            }
        }
    }

    /** Whether one side does not like the other's certificate: both live, and that is all it says. */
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

    /** Whether the host itself said no: nobody listens, or the connection was reset. No route, or silence, says nothing. */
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
