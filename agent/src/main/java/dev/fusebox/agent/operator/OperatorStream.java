package dev.fusebox.agent.operator;

import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;

/** One attempt to attach to the operator: one connection, one call. On the loop's thread. */
final class OperatorStream extends ClientCall.Listener<OperatorMessage> {
    private final ManagedChannel channel;
    private final ClientCall<AgentMessage, OperatorMessage> call;
    private final Callbacks callbacks;
    private boolean open;
    private boolean ended;

    /** Receives the events of the stream. */
    interface Callbacks {
        /** Called once when the connection is established. */
        void attached(OperatorStream stream);

        /** Called when the stream accepts more messages. */
        void ready(OperatorStream stream);

        void onMessage(OperatorStream stream, OperatorMessage message);

        /** Called once when the stream has ended. */
        void onEnd(OperatorStream stream, Status why);
    }

    OperatorStream(ManagedChannel channel, Callbacks callbacks) {
        this.channel = channel;
        this.callbacks = callbacks;
        this.call = channel.newCall(OperatorIngestGrpc.getAttachMethod(), CallOptions.DEFAULT);
    }

    void start() {
        call.start(this, new Metadata());
        call.request(1);
    }

    boolean isOpen() {
        return open && !ended;
    }

    boolean hasOpened() {
        return open;
    }

    boolean isReady() {
        return open && !ended && call.isReady();
    }

    void send(AgentMessage message) {
        call.sendMessage(message);
    }

    void cancel(String why) {
        call.cancel(why, null);
    }

    @Override
    public void onReady() {
        if (ended) {
            return;
        }
        if (!open) {
            open = true;
            callbacks.attached(this);
        }
        callbacks.ready(this);
    }

    @Override
    public void onMessage(OperatorMessage message) {
        callbacks.onMessage(this, message);
        call.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        channel.shutdownNow();
        if (!ended) {
            ended = true;
            callbacks.onEnd(this, status);
        }
    }
}
