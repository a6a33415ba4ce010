package dev.fusebox.agent.identity;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Refusal;
import dev.fusebox.identity.SingleCertificateKeyManager;
import dev.fusebox.identity.SpiffeId;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.SocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * What connections are secured with. Between members: plain text, where a peer is who its Hello says it is, until there is a certificate; then
 * TLS with every member that has one as well. A new certificate is for new connections, and ends none. Thread-safe.
 */
public final class Credentials {
    private static final String TLS = "TLSv1.3";

    private final ProbeSignatures identity;
    private final InstantSource clock;
    private final Consumer<Refusal> refused;
    private volatile Optional<TlsContexts> secured = Optional.empty();
    private volatile boolean renewalUnavailable;

    /** What TLS needs, for each kind of connection, and until when it holds. */
    private record TlsContexts(Credential own, SslContext server, SslContext peer, SslContext operator) {}

    /**
     * Without a certificate yet.
     *
     * @param refused counts certificates of others
     */
    public Credentials(MemberId self, InstantSource clock, Consumer<Refusal> refused) {
        this.identity = new ProbeSignatures(self, this);
        this.clock = clock;
        this.refused = refused;
    }

    /** Plain text, and everybody is believed. */
    public static Credentials insecure(MemberId self) {
        return new Credentials(self, InstantSource.system(), refusal -> {});
    }

    /** Who this member is, and how it proves its life. */
    public ProbeSignatures identity() {
        return identity;
    }

    /** Shows that certificate from now on. */
    public void use(Credential own) throws GeneralSecurityException {
        try {
            secured = Optional.of(secured(own));
            renewalUnavailable = false;
        } catch (SSLException unusable) {
            throw new GeneralSecurityException(unusable);
        }
    }

    /**
     * No new certificate is to be had. Then other agents get none either: theirs count after their time, so that a group outlives its
     * operator. Whoever still gets new ones does not take old ones.
     */
    public void cannotRenew() {
        renewalUnavailable = true;
    }

    private TlsContexts secured(Credential own) throws SSLException {
        return new TlsContexts(
                own,
                secure(
                                SslContextBuilder.forServer(new SingleCertificateKeyManager(own)),
                                own.authorities(),
                                Credentials::isAgent)
                        .clientAuth(ClientAuth.REQUIRE)
                        .build(),
                client(own, Credentials::isAgent),
                client(own, SpiffeId::isOperator));
    }

    /** What this member shows; empty until it has a certificate. */
    Optional<Credential> own() {
        return secured.map(TlsContexts::own);
    }

    /** Whether a certificate that came with a message holds, and is of who is wanted. */
    boolean accepts(X509Certificate presented, Predicate<SpiffeId> wanted) {
        return own().filter(own ->
                        check(own.authorities(), wanted).refusal(presented).isEmpty())
                .isPresent();
    }

    /** Whether what the other end of a connection showed has not ended since: TLS sessions are resumed without another look at it. */
    public boolean isStillValid(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate presented
                    && (renewalUnavailable
                            || !clock.instant().isAfter(presented.getNotAfter().toInstant()));
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    /** Whether there is a certificate. */
    public boolean isCertified() {
        return secured.isPresent();
    }

    /** How long the certificate still holds; empty if there is none. */
    public Optional<Duration> left() {
        return own().map(own -> Duration.between(
                clock.instant(), own.certificate().getNotAfter().toInstant()));
    }

    /**
     * For connections that come in.
     *
     * @param admits whether a caller from there gets a TLS handshake now
     */
    public ServerCredentials server(Predicate<SocketAddress> admits) {
        return InternalNettyServerCredentials.create(
                new TlsOrPlainNegotiator(() -> secured.map(TlsContexts::server), admits));
    }

    /**
     * For a connection to another agent.
     *
     * @param tls whether it takes TLS
     */
    public ChannelCredentials peer(boolean tls) {
        return channel(secured.filter(s -> tls).map(TlsContexts::peer));
    }

    /**
     * For a connection to the operator.
     *
     * @param plainText whether this agent cannot have a certificate. One that can never falls back to plain text: without its certificate, the
     *     connection fails.
     */
    public ChannelCredentials operator(boolean plainText) {
        if (plainText) {
            return InsecureChannelCredentials.create();
        }
        try {
            return secured.isPresent()
                    ? NettySslContextChannelCredentials.create(secured.get().operator())
                    : withoutCertificate(List.of());
        } catch (SSLException impossible) {
            throw new IllegalStateException("this Java cannot make connections in TLS", impossible);
        }
    }

    /** For a connection to the operator that asks for a certificate. Without authorities no operator is believed. */
    ChannelCredentials withoutCertificate(List<X509Certificate> authorities) throws SSLException {
        return NettySslContextChannelCredentials.create(
                secure(SslContextBuilder.forClient(), authorities, SpiffeId::isOperator)
                        .build());
    }

    private SslContext client(Credential own, Predicate<SpiffeId> wanted) throws SSLException {
        return secure(
                        SslContextBuilder.forClient().keyManager(new SingleCertificateKeyManager(own)),
                        own.authorities(),
                        wanted)
                .build();
    }

    private SslContextBuilder secure(
            SslContextBuilder builder, List<X509Certificate> authorities, Predicate<SpiffeId> wanted) {
        return GrpcSslContexts.configure(builder, SslProvider.JDK)
                .protocols(TLS)
                .trustManager(check(authorities, wanted));
    }

    private CertificateCheck check(List<X509Certificate> authorities, Predicate<SpiffeId> wanted) {
        return new CertificateCheck(authorities, wanted, clock, name -> renewalUnavailable && isAgent(name), refused);
    }

    private static ChannelCredentials channel(Optional<SslContext> tls) {
        return tls.map(NettySslContextChannelCredentials::create).orElseGet(InsecureChannelCredentials::create);
    }

    private static boolean isAgent(SpiffeId name) {
        return name.pod().isPresent();
    }
}
