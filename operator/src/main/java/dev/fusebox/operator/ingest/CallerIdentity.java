package dev.fusebox.operator.ingest;

import dev.fusebox.identity.SpiffeId;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * What the transport knows about the other end of a call.
 *
 * @param certified the identity in the caller's certificate; empty without one
 * @param address the caller's IP address
 */
record CallerIdentity(Optional<SpiffeId> certified, String address, ConnectionLimits.Connection connection) {
    static CallerIdentity of(ServerCall<?, ?> call) {
        return new CallerIdentity(
                SpiffeId.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                        ? NetUtil.toAddressString(remote.getAddress())
                        : "",
                ConnectionLimits.Connection.of(call));
    }
}
