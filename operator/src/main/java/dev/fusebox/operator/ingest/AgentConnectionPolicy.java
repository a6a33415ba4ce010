package dev.fusebox.operator.ingest;

import dev.fusebox.identity.transport.ConnectionPolicy;
import io.grpc.Attributes;
import io.netty.channel.Channel;

/** Puts every connection under the {@link ConnectionLimits}, and admits plain text only if that is allowed. */
record AgentConnectionPolicy(boolean acceptsPlain, ConnectionLimits limits) implements ConnectionPolicy {
    @Override
    public Attributes opened(Channel channel) {
        ConnectionLimits.Connection accepted = limits.accept(channel);
        channel.pipeline().addFirst(accepted);
        return Attributes.newBuilder()
                .set(ConnectionLimits.Connection.KEY, accepted)
                .build();
    }

    @Override
    public boolean admits(Channel channel, boolean isTls) {
        return isTls || acceptsPlain;
    }
}
