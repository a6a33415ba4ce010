package dev.fusebox.operator.identity;

import com.google.protobuf.ByteString;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.IdentityGrpc;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Answers agents' certificate requests. The identity comes from the token; only the public key is copied from the
 * request. A few requests are processed at a time, more are queued, and the rest are refused and must retry.
 *
 * <p>An agent gives up after 5 s and asks again. So a cancelled request leaves the queue, and the newest request goes
 * first: under overload, the oldest one would always expire during its token review, and no agent would get an answer.
 */
public final class IdentityService extends IdentityGrpc.IdentityImplBase implements AutoCloseable {
    private static final int MAX_TOKEN = 8_192;
    private static final int MAX_KEY_BYTES = 512;
    private static final int P256_BITS = 256;
    static final int THREADS = 8;
    private static final int QUEUE_CAPACITY = 1_000;

    /** Minimum time between two certificates for a pod. It needs one every 12 hours, or more if its agent restarts. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int PODS_REMEMBERED = 10_000;

    static final Context.Key<String> CALLER = Context.keyWithDefault("caller", "");

    private final TokenVerifier tokens;
    private final CertificateIssuer issuer;
    private final LongSupplier clock;
    private final ThreadPoolExecutor threads;
    private final CallerLimits limits;
    private final Map<String, Long> last = new BoundedMap<>(PODS_REMEMBERED);

    /** Resolves a token to its pod. */
    interface TokenVerifier {
        /** Returns the token's pod. May block. */
        SpiffeId.Pod pod(String token) throws TokenCheck.InvalidTokenException;
    }

    /** An executor's queue that is a stack. */
    private static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        private static final long serialVersionUID = 1L;

        NewestFirst() {
            super(QUEUE_CAPACITY);
        }

        @Override
        public boolean offer(Runnable task) {
            return offerFirst(task);
        }
    }

    /**
     * Creates a service that verifies tokens with the API server.
     *
     * @param clock monotonic nanoseconds
     */
    public IdentityService(KubernetesClient client, CertificateIssuer issuer, LongSupplier clock) {
        this(new TokenCheck(client)::pod, issuer, clock);
    }

    IdentityService(TokenVerifier tokens, CertificateIssuer issuer, LongSupplier clock) {
        this.tokens = tokens;
        this.issuer = issuer;
        this.clock = clock;
        this.limits = new CallerLimits(clock);
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new NewestFirst(),
                Thread.ofPlatform().name("certificates-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the gRPC service, with an interceptor that records each caller's address. */
    public ServerServiceDefinition definition() {
        return ServerInterceptors.intercept(bindService(), IdentityService::withCallerAddress);
    }

    private static <Q, A> ServerCall.Listener<Q> withCallerAddress(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String caller = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from
                ? from.getAddress().getHostAddress()
                : "";
        return Contexts.interceptCall(Context.current().withValue(CALLER, caller), call, headers, next);
    }

    @Override
    public void certify(CertificateRequest request, StreamObserver<CertificateReply> answer) {
        String caller = CALLER.get();
        if (!limits.tryAcquire(caller)) {
            answer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("too many requests, or refused tokens, from this address: try again later")
                    .asRuntimeException());
            return;
        }
        Context call = Context.current();
        Runnable task = call.wrap(() -> answer(request, caller, answer));
        try {
            threads.execute(task);
            call.addListener(
                    cancelled -> {
                        if (threads.remove(task)) {
                            limits.end(caller, false);
                        }
                    },
                    Runnable::run);
        } catch (RejectedExecutionException full) {
            limits.end(caller, false);
            answer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("the operator is busy with other certificate requests")
                    .asRuntimeException());
        }
    }

    private void answer(CertificateRequest request, String caller, StreamObserver<CertificateReply> answer) {
        CertificateReply reply = CertificateReply.getDefaultInstance();
        Status status = Status.OK;
        try {
            reply = reply(request);
        } catch (TokenCheck.InvalidTokenException no) {
            status = Status.UNAUTHENTICATED.withDescription(no.getMessage());
        } catch (GeneralSecurityException no) {
            status = Status.INVALID_ARGUMENT.withDescription(no.getMessage());
        } catch (KubernetesClientException absent) {
            status = Status.UNAVAILABLE.withDescription(ErrorText.line(absent));
        } finally {
            limits.end(caller, status.getCode() == Status.Code.UNAUTHENTICATED);
        }
        if (status.isOk()) {
            answer.onNext(reply);
            answer.onCompleted();
        } else {
            answer.onError(status.asRuntimeException());
        }
    }

    private CertificateReply reply(CertificateRequest request)
            throws TokenCheck.InvalidTokenException, GeneralSecurityException {
        PublicKey key = key(request.getPublicKey());
        if (request.getToken().length() > MAX_TOKEN) {
            throw new TokenCheck.InvalidTokenException("the token is too long");
        }
        SpiffeId.Pod pod = tokens.pod(request.getToken());
        if (Context.current().isCancelled()) {
            // The pod's pause does not begin, so its next request succeeds. The review counts against the caller.
            throw new TokenCheck.InvalidTokenException("the request was cancelled");
        }
        if (!mayHaveAnother(pod.uid())) {
            throw new TokenCheck.InvalidTokenException("this pod was given a certificate a moment ago");
        }
        X509Certificate certificate = issuer.issue(pod, key)
                .orElseThrow(() -> new KubernetesClientException("the operator has no certificate authority yet"));
        CertificateReply.Builder reply = CertificateReply.newBuilder().setCertificate(der(certificate));
        for (X509Certificate authority : issuer.own().orElseThrow().authorities()) {
            reply.addAuthorities(der(authority));
        }
        return reply.build();
    }

    private synchronized boolean mayHaveAnother(String uid) {
        long now = clock.getAsLong();
        Long before = last.get(uid);
        if (before != null && now - before < PAUSE_NANOS) {
            return false;
        }
        last.remove(uid);
        last.put(uid, now);
        return true;
    }

    static PublicKey key(ByteString der) throws GeneralSecurityException {
        if (der.size() > MAX_KEY_BYTES) {
            throw new GeneralSecurityException("the key is too long");
        }
        PublicKey key = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(der.toByteArray()));
        if (!(key instanceof ECPublicKey ec)
                || ec.getParams().getCurve().getField().getFieldSize() != P256_BITS) {
            throw new GeneralSecurityException("the key must be of the curve P-256");
        }
        return key;
    }

    private static ByteString der(X509Certificate certificate) throws CertificateEncodingException {
        return ByteString.copyFrom(certificate.getEncoded());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
