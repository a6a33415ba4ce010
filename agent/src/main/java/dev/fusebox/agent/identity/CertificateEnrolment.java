package dev.fusebox.agent.identity;

import com.google.protobuf.ByteString;
import dev.fusebox.agent.state.ChecksummedFile;
import dev.fusebox.agent.wire.CallFailure;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Pem;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.IdentityGrpc;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;

/**
 * Obtains this agent's certificate from the operator, and renews it halfway through its lifetime. Signals when the
 * agent can connect to the operator: after the first certificate, or at once if this pod cannot get one. The
 * certificate is saved next to the agent's state, so that a restart needs no operator. Runs on its own thread, which
 * blocks on calls to the operator.
 */
public final class CertificateEnrolment {
    /** Identifies the file in the state folder that holds the text of {@link Credential#pem}. */
    private static final int MAGIC = 0x46425849;

    private static final int VERSION = 1;
    private static final long CALL_SECONDS = 5;

    /** Missing files are polled every 100 ms at first, then at a twentieth of the time they have been missing. */
    private static final long MIN_POLL_MILLISECONDS = 100;

    private static final long MAX_POLL_MILLISECONDS = 4_000;
    private static final int POLLS_PER_WAIT = 20;

    /** Poll interval once there is a certificate: the installation may stop issuing certificates, or be replaced. */
    private static final long CERTIFIED_POLL_MILLISECONDS = 60_000;

    private static final long MIN_RENEWAL_MILLISECONDS = 300_000;

    private static final long FIRST_RETRY_MILLISECONDS = 200;
    private static final long LONGEST_FIRST_RETRY_MILLISECONDS = 30_000;
    private static final long LONGEST_RENEWAL_RETRY_MILLISECONDS = 60_000;
    private static final Logger LOG = Logger.getLogger(CertificateEnrolment.class.getName());

    private final IdentityFolder folder;
    private final Optional<ChecksummedFile> savedFile;
    private final TlsCredentials credentials;
    private final String address;
    private final Function<ChannelCredentials, ManagedChannel> operator;
    private final ScheduledExecutorService thread;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final BackoffLog waiting = new BackoffLog(LOG);
    private Runnable changed = () -> {};
    private volatile ConnectionMode mode = ConnectionMode.NONE;
    private Optional<Credential> own = Optional.empty();

    /** A new certificate that is not valid yet, held back while the current one is valid. */
    private Optional<Credential> next = Optional.empty();
    /** The key pair of a request that failed. Retries use it again; each certificate still has its own. */
    private Optional<KeyPair> requestedKeys = Optional.empty();

    private Instant renewal = Instant.MIN;
    private Instant missingSince = Instant.MAX;
    private long retryMilliseconds = FIRST_RETRY_MILLISECONDS;

    /** How this agent calls the operator. */
    private enum ConnectionMode {
        /** No connection: the agent is waiting for its certificate. */
        NONE,
        PLAIN_TEXT,
        CERTIFICATE
    }

    /**
     * Creates an enrolment that has not started.
     *
     * @param stateFolder where the certificate is saved; if empty, it is not saved
     * @param address the operator's host:port, for messages
     * @param operator opens a connection to the operator
     * @param thread runs slow work, such as key generation
     */
    public CertificateEnrolment(
            IdentityFolder folder,
            Optional<Path> stateFolder,
            TlsCredentials credentials,
            String address,
            Function<ChannelCredentials, ManagedChannel> operator,
            ScheduledExecutorService thread,
            InstantSource clock,
            RandomGenerator random) {
        this.folder = folder;
        this.savedFile = stateFolder.map(state -> new ChecksummedFile(state, "identity", MAGIC, VERSION));
        this.credentials = credentials;
        this.address = address;
        this.operator = operator;
        this.thread = thread;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Restores the saved certificate, or requests one.
     *
     * @param whenChanged called when the agent can first connect to the operator, and when it must reconnect to switch
     *     between plain text and TLS
     */
    public void start(Runnable whenChanged) {
        changed = whenChanged;
        thread.execute(() -> {
            restore();
            poll();
        });
    }

    /** Returns why this agent cannot connect to the operator yet; empty if nothing has failed. Thread-safe. */
    public String problem() {
        return mode == ConnectionMode.NONE ? waiting.current() : "";
    }

    private void restore() {
        try {
            Optional<byte[]> file = savedFile.isPresent() ? savedFile.get().read() : Optional.empty();
            if (file.isPresent()) {
                use(Credential.ofPem(new String(file.get(), StandardCharsets.UTF_8)));
            }
        } catch (IOException | GeneralSecurityException broken) {
            LOG.warning("the certificate in " + savedFile.orElseThrow() + " cannot be used (" + broken.getMessage()
                    + "): this agent asks the operator for a new one");
        }
    }

    private void poll() {
        if (own.filter(this::authoritiesWereReplaced).isPresent()) {
            renewal = Instant.MIN;
        }
        reconcile();
    }

    /**
     * Returns whether the operator has lost its keys and made new ones, so that it no longer accepts this certificate.
     * A regular rotation keeps the previous authority.
     */
    private boolean authoritiesWereReplaced(Credential credential) {
        try {
            List<X509Certificate> published = folder.authorities();
            return !published.isEmpty() && Collections.disjoint(published, credential.authorities());
        } catch (IOException | GeneralSecurityException unusable) {
            // The next renewal reports this.
            return false;
        }
    }

    /** Activates or requests a certificate if that is due, and schedules the next run. */
    private void reconcile() {
        try {
            Instant now = clock.instant();
            if (next.isPresent() && (next.get().holds(now) || !hasValidCertificate(now))) {
                useAndSave(next.get());
            }
            updateMode();
            if (mode == ConnectionMode.PLAIN_TEXT) {
                credentials.cannotRenew();
                pollForFiles(now);
            } else if (next.isPresent() || now.isBefore(renewal)) {
                Instant due = next.map(Credential::begin).orElse(renewal);
                reconcileAfter(Math.clamp(Duration.between(now, due).toMillis(), 1, CERTIFIED_POLL_MILLISECONDS));
            } else {
                requestCertificate(now);
            }
        } catch (StatusRuntimeException refused) {
            CallFailure why = CallFailure.of(refused.getStatus());
            retryLater(
                    why.kind(),
                    "the operator at " + address + " gives no certificate (" + why.text() + ")" + why.advice());
        } catch (IOException | GeneralSecurityException unusable) {
            retryLater(unusable.getClass(), "this agent gets no certificate: " + unusable.getMessage());
        }
    }

    private boolean hasValidCertificate(Instant now) {
        return own.filter(credential -> credential.holds(now)).isPresent();
    }

    private void updateMode() {
        ConnectionMode before = mode;
        mode = folder.isPlainText()
                ? ConnectionMode.PLAIN_TEXT
                : own.isPresent() ? ConnectionMode.CERTIFICATE : ConnectionMode.NONE;
        if (mode != before) {
            LOG.info(
                    switch (mode) {
                        case NONE -> "the operator issues certificates now: this agent connects once it has one";
                        case PLAIN_TEXT -> "this agent calls the operator in plain text: " + folder.whyPlainText();
                        case CERTIFICATE -> "this agent has a certificate: it uses TLS with every peer that has one";
                    });
            missingSince = Instant.MAX;
            changed.run();
        }
    }

    private void requestCertificate(Instant now) throws IOException, GeneralSecurityException {
        List<X509Certificate> authorities = new ArrayList<>(folder.authorities());
        // Also trust the authorities from the last reply, in case the ConfigMap is missing.
        own.ifPresent(credential -> authorities.addAll(credential.authorities()));
        if (authorities.isEmpty()) {
            waiting.log("authorities", folder.missingAuthorities(), now);
            pollForFiles(now);
            return;
        }
        missingSince = Instant.MAX;
        KeyPair keys = requestedKeys.isPresent() ? requestedKeys.get() : Credential.newKeys();
        requestedKeys = Optional.of(keys);
        onIssued(credential(call(authorities, folder.token(), keys), keys));
        requestedKeys = Optional.empty();
        retryMilliseconds = FIRST_RETRY_MILLISECONDS;
        waiting.clear();
        reconcile();
    }

    private CertificateReply call(List<X509Certificate> authorities, String token, KeyPair keys) throws IOException {
        ManagedChannel channel = operator.apply(credentials.withoutCertificate(authorities));
        try {
            return ClientCalls.blockingUnaryCall(
                    channel.newCall(
                            IdentityGrpc.getCertifyMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)),
                    CertificateRequest.newBuilder()
                            .setToken(token)
                            .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    private static Credential credential(CertificateReply reply, KeyPair keys) throws GeneralSecurityException {
        List<X509Certificate> authorities = new ArrayList<>();
        for (ByteString authority : reply.getAuthoritiesList()) {
            authorities.add(Pem.certificate(authority.toByteArray()));
        }
        return new Credential(
                keys.getPrivate(), Pem.certificate(reply.getCertificate().toByteArray()), authorities);
    }

    /**
     * Handles a new certificate. The operator's clock may be skewed, so a valid certificate is never replaced by one
     * that is not valid by the local clock.
     */
    private void onIssued(Credential fresh) throws GeneralSecurityException {
        Instant now = clock.instant();
        if (now.isAfter(fresh.end())) {
            throw new CertificateExpiredException("the operator's new one ended at " + fresh.end() + ", and it is "
                    + now + " here. Set the clock of this node, or that of the operator's node");
        }
        if (!fresh.holds(now) && hasValidCertificate(now)) {
            next = Optional.of(fresh);
        } else {
            useAndSave(fresh);
        }
    }

    private void useAndSave(Credential credential) throws GeneralSecurityException {
        next = Optional.empty();
        use(credential);
        // If the operator's clock is behind, a new certificate may be due for renewal already.
        Instant earliest = clock.instant().plusMillis(MIN_RENEWAL_MILLISECONDS);
        renewal = renewal.isAfter(earliest) ? renewal : earliest;
        try {
            if (savedFile.isPresent()) {
                savedFile.get().write(credential.pem().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException disk) {
            LOG.warning("the certificate cannot be written to " + savedFile.orElseThrow() + " (" + disk.getMessage()
                    + "): after a restart this agent needs the operator for a new one");
        }
    }

    private void use(Credential credential) throws GeneralSecurityException {
        credentials.use(credential);
        own = Optional.of(credential);
        renewal = renewal(credential, clock.instant());
    }

    /**
     * Returns the renewal time. Jitter spreads out the agents of a rolling update, and only moves the time earlier: the
     * second half of the lifetime is the reserve for operator outages.
     */
    private Instant renewal(Credential credential, Instant now) {
        long left = Math.max(0, Duration.between(now, credential.halfLife()).toMillis());
        return now.plusMillis(left - random.nextLong(left / 10 + 1));
    }

    private void retryLater(Object cause, String why) {
        credentials.cannotRenew();
        waiting.log(
                cause,
                why
                        + own.map(credential -> ". This agent keeps its certificate until " + credential.end())
                                .orElse(". This agent cannot connect to the operator without one")
                        + ", and asks again",
                clock.instant());
        reconcileAfter(1 + random.nextLong(retryMilliseconds));
        retryMilliseconds = Math.min(
                own.isPresent() ? LONGEST_RENEWAL_RETRY_MILLISECONDS : LONGEST_FIRST_RETRY_MILLISECONDS,
                2 * retryMilliseconds);
    }

    private void pollForFiles(Instant now) {
        missingSince = missingSince.isBefore(now) ? missingSince : now;
        long waited = Duration.between(missingSince, now).toMillis();
        long longest = Math.clamp(waited / POLLS_PER_WAIT, MIN_POLL_MILLISECONDS, MAX_POLL_MILLISECONDS);
        reconcileAfter(longest + random.nextLong(longest / 2));
    }

    private void reconcileAfter(long milliseconds) {
        thread.schedule(this::poll, milliseconds, TimeUnit.MILLISECONDS);
    }
}
