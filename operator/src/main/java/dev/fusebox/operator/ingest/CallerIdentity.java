package dev.fusebox.operator.ingest;

import dev.fusebox.identity.SpiffeId;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * What the transport knows about the other end of a call.
 *
 * @param tls whether the connection uses TLS, as all do while the operator issues certificates
 * @param certified the identity in the caller's certificate; empty without one
 * @param address the caller's IP address
 */
record CallerIdentity(
        boolean tls, Optional<SpiffeId> certified, String address, ConnectionLimits.Connection connection) {
    static CallerIdentity of(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return new CallerIdentity(
                session != null,
                SpiffeId.of(session),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                        ? NetUtil.toAddressString(remote.getAddress())
                        : "",
                ConnectionLimits.Connection.of(call));
    }
}
