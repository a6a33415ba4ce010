package dev.fusebox.agent.identity;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SingleCertificateKeyManager;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.transport.TlsOrPlainNegotiator;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.SocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The credentials for all connections. Without a certificate, members talk in plain text and trust the id in a peer's
 * Hello. With a certificate, the agent uses TLS with every member that also has one. A new certificate applies to new
 * connections and closes no existing ones. Thread-safe.
 */
public final class TlsCredentials {
    private static final String TLS = "TLSv1.3";
    private static final Logger LOG = Logger.getLogger(TlsCredentials.class.getName());

    private final ProbeSignatures identity;
    private final Supplier<SslProvider> provider;
    private final InstantSource clock;
    private final Consumer<CertificateRejection> refused;
    private final BackoffLog clockWarnings = new BackoffLog(LOG);
    private volatile Optional<TlsContexts> secured = Optional.empty();
    private volatile boolean renewalUnavailable;

    /** This agent's certificate, and a TLS context for each kind of connection. */
    private record TlsContexts(Credential own, SslContext server, SslContext peer, SslContext operator) {}

    /** Loads BoringSSL on first use, so that an agent in plain text does not pay for it. */
    private static final class DefaultProvider {
        static final SslProvider PROVIDER = load();

        private static SslProvider load() {
            if (OpenSsl.isAvailable()) {
                return SslProvider.OPENSSL;
            }
            LOG.info("BoringSSL cannot be loaded ("
                    + OpenSsl.unavailabilityCause().getMessage()
                    + "). This agent uses the JDK's TLS, which needs more CPU time");
            return SslProvider.JDK;
        }
    }

    /**
     * Creates credentials without a certificate.
     *
     * @param refused called for each rejected remote certificate
     */
    public TlsCredentials(MemberId self, InstantSource clock, Consumer<CertificateRejection> refused) {
        this(self, clock, refused, () -> DefaultProvider.PROVIDER);
    }

    /** Creates credentials with that implementation of TLS, which is asked for only when there is a certificate. */
    public TlsCredentials(
            MemberId self,
            InstantSource clock,
            Consumer<CertificateRejection> refused,
            Supplier<SslProvider> provider) {
        this.provider = provider;
        this.identity = new ProbeSignatures(self, this);
        this.clock = clock;
        this.refused = refused;
    }

    /** Returns credentials that use plain text and trust every peer. */
    public static TlsCredentials insecure(MemberId self) {
        return new TlsCredentials(self, InstantSource.system(), refusal -> {});
    }

    /** Returns this member's identity, which signs and verifies probe replies. */
    public ProbeSignatures identity() {
        return identity;
    }

    /** Uses this certificate for new connections. */
    public void use(Credential own) throws GeneralSecurityException {
        try {
            secured = Optional.of(secured(own));
            renewalUnavailable = false;
        } catch (SSLException unusable) {
            throw new GeneralSecurityException(unusable);
        }
    }

    /**
     * Records that renewal is unavailable. Other agents then cannot renew either, so their expired certificates are
     * accepted and the group survives an operator outage. An agent that can renew accepts only valid certificates.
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
                                TlsCredentials::isAgent)
                        .clientAuth(ClientAuth.REQUIRE)
                        .build(),
                client(own, TlsCredentials::isAgent),
                client(own, SpiffeId::isOperator));
    }

    /** Returns this member's credential; empty until it has a certificate. */
    Optional<Credential> own() {
        return secured.map(TlsContexts::own);
    }

    /** Returns whether a certificate from a message is valid and has the wanted identity. */
    boolean accepts(X509Certificate presented, Predicate<SpiffeId> wanted) {
        return own().filter(own ->
                        check(own.authorities(), wanted).refusal(presented).isEmpty())
                .isPresent();
    }

    /**
     * Returns whether the peer's certificate has not expired, or expiry is tolerated ({@link #cannotRenew}). Needed
     * because a resumed TLS session skips certificate validation.
     */
    public boolean isStillValid(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate presented
                    && (renewalUnavailable
                            || !clock.instant().isAfter(presented.getNotAfter().toInstant()));
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    /** Returns whether there is a certificate. */
    public boolean isCertified() {
        return secured.isPresent();
    }

    /** Returns the remaining validity of this agent's certificate; empty without a certificate. */
    public Optional<Duration> left() {
        return own().map(own -> Duration.between(
                clock.instant(), own.certificate().getNotAfter().toInstant()));
    }

    /**
     * Returns the credentials for incoming connections.
     *
     * @param admits whether a caller from this address may start a TLS handshake now
     */
    public ServerCredentials server(Predicate<SocketAddress> admits) {
        return InternalNettyServerCredentials.create(
                new TlsOrPlainNegotiator(() -> secured.map(TlsContexts::server), new PeerConnectionPolicy(admits)));
    }

    /**
     * Returns the credentials for a connection to another agent.
     *
     * @param tls whether that agent accepts TLS
     */
    public ChannelCredentials peer(boolean tls) {
        return channel(secured.filter(s -> tls).map(TlsContexts::peer));
    }

    /**
     * Returns the credentials for a connection to the operator.
     *
     * @param plainText whether this agent cannot get a certificate. If false, there is no fallback to plain text: the
     *     connection fails until the certificate is there.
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

    /** Returns the credentials for requesting a certificate. With no authorities, no operator is trusted. */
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
        return GrpcSslContexts.configure(builder, provider.get())
                .protocols(TLS)
                .trustManager(check(authorities, wanted));
    }

    CertificateCheck check(List<X509Certificate> authorities, Predicate<SpiffeId> wanted) {
        return new CertificateCheck(
                authorities, wanted, clock, name -> renewalUnavailable && isAgent(name), this::onRejected);
    }

    /** Without this warning, a wrong clock looks like a closed port. */
    private synchronized void onRejected(CertificateRejection why, X509Certificate certificate) {
        refused.accept(why);
        if (why == CertificateRejection.EXPIRED || why == CertificateRejection.NOT_YET_VALID) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            clockWarnings.log(
                    "validity",
                    "the certificate of " + SpiffeId.of(certificate).orElseThrow() + " is valid from "
                            + certificate.getNotBefore().toInstant() + " to "
                            + certificate.getNotAfter().toInstant() + ", but this node's clock shows " + now
                            + ". This agent refuses the connection. Check the clocks of this node and of the issuer",
                    now);
        }
    }

    private static ChannelCredentials channel(Optional<SslContext> tls) {
        return tls.map(NettySslContextChannelCredentials::create).orElseGet(InsecureChannelCredentials::create);
    }

    private static boolean isAgent(SpiffeId name) {
        return name.pod().isPresent();
    }
}
