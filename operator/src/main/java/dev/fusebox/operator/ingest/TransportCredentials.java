package dev.fusebox.operator.ingest;

import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.transport.TlsOrPlainNegotiator;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** The one place where the operator's transport gets its credentials. */
public final class TransportCredentials {
    /** Prefers OpenSSL: all agents reach a new leader at once, and a JDK handshake costs ten times as much. */
    private static final SslProvider PROVIDER = OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;

    private final Supplier<Optional<Credential>> own;
    private final InstantSource clock;
    private final Consumer<CertificateRejection> refused;
    private Optional<Credential> shown = Optional.empty();
    private Optional<SslContext> context = Optional.empty();

    private TransportCredentials(
            Supplier<Optional<Credential>> own, InstantSource clock, Consumer<CertificateRejection> refused) {
        this.own = own;
        this.clock = clock;
        this.refused = refused;
    }

    /** Returns credentials for plain text, which must be chosen explicitly. */
    public static ServerCredentials insecure() {
        return credentials(Optional::empty, true);
    }

    /**
     * Returns credentials for TLS only. Agents without a certificate may connect in order to request one.
     *
     * @param own the operator's credential; called for each connection
     * @param refused counts refused agent certificates
     */
    public static ServerCredentials tls(
            Supplier<Optional<Credential>> own, InstantSource clock, Consumer<CertificateRejection> refused) {
        return credentials(new TransportCredentials(own, clock, refused)::context, false);
    }

    /** Returns credentials for a call to another replica, which must show the operator's certificate. */
    public static ChannelCredentials toReplica(Credential own, InstantSource clock) {
        try {
            return NettySslContextChannelCredentials.create(GrpcSslContexts.configure(
                            SslContextBuilder.forClient(), PROVIDER)
                    .protocols("TLSv1.3")
                    .trustManager(new CertificateCheck(own.authorities(), SpiffeId::isOperator, clock, refusal -> {}))
                    .build());
        } catch (SSLException unusable) {
            throw new IllegalStateException("this Java cannot make connections in TLS", unusable);
        }
    }

    private static ServerCredentials credentials(Supplier<Optional<SslContext>> tls, boolean acceptsPlain) {
        return InternalNettyServerCredentials.create(
                new TlsOrPlainNegotiator(tls, new AgentConnectionPolicy(acceptsPlain, new ConnectionLimits())));
    }

    private synchronized Optional<SslContext> context() {
        Optional<Credential> now = own.get();
        if (!now.equals(shown)) {
            context = now.map(this::context);
            shown = now;
        }
        return context;
    }

    private SslContext context(Credential credential) {
        try {
            return GrpcSslContexts.configure(
                            SslContextBuilder.forServer(credential.key(), credential.certificate()), PROVIDER)
                    .protocols("TLSv1.3")
                    .clientAuth(ClientAuth.OPTIONAL)
                    .trustManager(new CertificateCheck(
                            credential.authorities(), name -> name.pod().isPresent(), clock, refused))
                    .build();
        } catch (SSLException unusable) {
            throw new IllegalStateException("the operator's own certificate cannot be used", unusable);
        }
    }
}
