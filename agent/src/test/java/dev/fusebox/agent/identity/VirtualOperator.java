package dev.fusebox.agent.identity;

import com.google.protobuf.ByteString;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A connection to an operator that answers at once, or is away. */
final class VirtualOperator extends ManagedChannel {
    static final Duration LIFE = Duration.ofHours(24);

    CertificateAuthorities authorities;
    final List<String> tokens = new ArrayList<>();
    boolean away;

    /** The offset of this operator's clock from the agents' clock. */
    Duration ahead = Duration.ZERO;

    private final InstantSource clock;

    VirtualOperator(InstantSource clock) {
        this.clock = clock;
        this.authorities = CertificateAuthorities.first("cluster.local", clock.instant());
    }

    /** Changes the leader. The new replica loads the authorities that the previous one saved. */
    void changes() throws GeneralSecurityException {
        authorities = CertificateAuthorities.ofPem(authorities.pem());
    }

    private CertificateReply reply(CertificateRequest request) throws GeneralSecurityException {
        Instant now = clock.instant().plus(ahead);
        authorities = authorities.at(now);
        SpiffeId name = SpiffeId.of("cluster.local", new SpiffeId.Pod("team", "default", "uid"));
        CertificateReply.Builder reply = CertificateReply.newBuilder()
                .setCertificate(ByteString.copyFrom(authorities
                        .signer(now)
                        .issue(
                                name,
                                KeyFactory.getInstance("EC")
                                        .generatePublic(new X509EncodedKeySpec(
                                                request.getPublicKey().toByteArray())),
                                now,
                                LIFE)
                        .getEncoded()));
        for (X509Certificate authority : authorities.certificates()) {
            reply.addAuthorities(ByteString.copyFrom(authority.getEncoded()));
        }
        return reply.build();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new ClientCall<>() {
            private Optional<Listener<A>> started = Optional.empty();

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                started = Optional.of(listener);
            }

            @Override
            @SuppressWarnings("unchecked")
            public void sendMessage(Q message) {
                CertificateRequest request = (CertificateRequest) message;
                Listener<A> caller = started.orElseThrow();
                tokens.add(request.getToken());
                if (away) {
                    caller.onClose(Status.UNAVAILABLE, new Metadata());
                    return;
                }
                try {
                    caller.onMessage((A) reply(request));
                    caller.onClose(Status.OK, new Metadata());
                } catch (GeneralSecurityException unusable) {
                    caller.onClose(Status.INVALID_ARGUMENT, new Metadata());
                }
            }

            @Override
            public void request(int messages) {}

            @Override
            public void cancel(String message, Throwable cause) {}

            @Override
            public void halfClose() {}
        };
    }

    @Override
    public String authority() {
        return "operator";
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
        return true;
    }
}
