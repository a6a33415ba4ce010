package dev.fusebox.world.cluster;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;

/** Hands an agent its simulated stream to the operator. */
final class SingleCallChannel extends ManagedChannel {
    private final AgentStream stream;

    SingleCallChannel(AgentStream stream) {
        this.stream = stream;
    }

    @Override
    @SuppressWarnings("unchecked") // Attach is the only method that is called.
    public <I, O> ClientCall<I, O> newCall(MethodDescriptor<I, O> method, CallOptions options) {
        return (ClientCall<I, O>) stream;
    }

    @Override
    public String authority() {
        return Operators.SERVICE;
    }

    @Override
    public ManagedChannel shutdown() {
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        return this;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
