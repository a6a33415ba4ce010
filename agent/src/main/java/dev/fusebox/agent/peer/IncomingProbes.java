package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.identity.ProbeSignatures;
import dev.fusebox.agent.wire.ProbeCodec;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.ProbeQuery;
import dev.fusebox.proto.v1.ProbeReply;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Incoming probes that await this member's reply, by token. Bounded in number, and in time regardless of the caller's
 * deadline.
 */
final class IncomingProbes {
    /** Enough for a few probes from each member of a full mesh of sixteen. */
    static final int MAX_AT_ONCE = 64;

    private static final long TIMEOUT_SECONDS = 2;

    private final EventLoop eventLoop;
    private final ProbeSignatures proofs;
    private final Consumer<Input> inputs;
    private final AgentCounters counts;
    private final Map<Long, PendingProbe> waiting = new HashMap<>();
    private long lastToken;

    private static final class PendingProbe {
        private final ServerCall<Optional<ProbeQuery>, Optional<ProbeReply>> call;

        /** The member to sign the reply for; empty if the caller is authenticated as the asker, and so is no helper. */
        private Optional<MemberId> asker = Optional.empty();

        private PendingProbe(ServerCall<Optional<ProbeQuery>, Optional<ProbeReply>> call) {
            this.call = call;
        }
    }

    IncomingProbes(EventLoop eventLoop, ProbeSignatures proofs, Consumer<Input> inputs, AgentCounters counts) {
        this.eventLoop = eventLoop;
        this.proofs = proofs;
        this.inputs = inputs;
        this.counts = counts;
    }

    ServerCall.Listener<Optional<ProbeQuery>> accept(ServerCall<Optional<ProbeQuery>, Optional<ProbeReply>> call) {
        long token = ++lastToken;
        if (waiting.size() >= MAX_AT_ONCE) {
            counts.count(DropReason.PROBE_LIMIT);
            call.close(Status.RESOURCE_EXHAUSTED.withDescription("too many probes at once"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        PendingProbe pending = new PendingProbe(call);
        waiting.put(token, pending);
        eventLoop.schedule(
                () -> end(token, Status.DEADLINE_EXCEEDED.withDescription("not answered")),
                TIMEOUT_SECONDS,
                TimeUnit.SECONDS);
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Optional<ProbeQuery> frame) {
                Optional<Message.ProbeQuery> query = frame.flatMap(ProbeCodec::query);
                if (query.isEmpty()) {
                    counts.count(MetricCounter.DROPPED_MALFORMED);
                    end(token, Status.INVALID_ARGUMENT.withDescription("malformed probe"));
                    return;
                }
                MemberId asker = query.get().asker();
                boolean asksItself = PeerGrpcMethods.peerIdentity(call.getAttributes())
                        .filter(name -> name.isAgentOf(asker.value()))
                        .isPresent();
                pending.asker = asksItself ? Optional.empty() : Optional.of(asker);
                inputs.accept(new Input.FreshProbeReceived(token, query.get()));
            }

            @Override
            public void onCancel() {
                waiting.remove(token);
            }
        };
    }

    void answer(long token, Message.ProbeReply reply) {
        PendingProbe pending = waiting.remove(token);
        if (pending != null) {
            ProbeReplyProof proof = pending.asker
                    .map(asker -> proofs.prove(asker, reply.nonce()))
                    .orElse(ProbeReplyProof.NONE);
            pending.call.sendHeaders(new Metadata());
            pending.call.sendMessage(Optional.of(ProbeCodec.encode(reply.withProof(proof))));
            pending.call.close(Status.OK, new Metadata());
        }
    }

    private void end(long token, Status why) {
        PendingProbe pending = waiting.remove(token);
        if (pending != null) {
            pending.call.close(why, new Metadata());
        }
    }
}
