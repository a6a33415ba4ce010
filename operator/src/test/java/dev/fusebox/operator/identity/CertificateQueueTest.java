package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins with all threads of the service in a slow token review. */
@Timeout(300)
class CertificateQueueTest {
    private static final String SLOW = "slow-";
    private static final ByteString KEY =
            ByteString.copyFrom(Credential.newKeys().getPublic().getEncoded());

    private final Semaphore slowReviewsEnd = new Semaphore(0);
    private final List<String> reviewed = new CopyOnWriteArrayList<>();
    private final TokenApi api = new TokenApi(Duration.ZERO);
    private final IdentityService service = new IdentityService(this::review, api.issuer, () -> 0);
    private final List<Call> slow = IntStream.range(0, IdentityService.THREADS)
            .mapToObj(i -> ask(SLOW + i))
            .toList();

    CertificateQueueTest() throws IOException {}

    private record Call(Context.CancellableContext context, CompletableFuture<Status.Code> answer)
            implements StreamObserver<CertificateReply> {
        @Override
        public void onNext(CertificateReply reply) {}

        @Override
        public void onError(Throwable refused) {
            answer.complete(Status.fromThrowable(refused).getCode());
        }

        @Override
        public void onCompleted() {
            answer.complete(Status.Code.OK);
        }
    }

    private SpiffeId.Pod review(String token) {
        if (token.startsWith(SLOW)) {
            slowReviewsEnd.acquireUninterruptibly();
        } else {
            reviewed.add(token);
        }
        return new SpiffeId.Pod("job", "default", token);
    }

    /** Asks from the pod's own address, with its name as the token. */
    private Call ask(String pod) {
        Call call = new Call(
                Context.ROOT.withValue(IdentityService.CALLER, pod).withCancellation(), new CompletableFuture<>());
        CertificateRequest request =
                CertificateRequest.newBuilder().setToken(pod).setPublicKey(KEY).build();
        call.context.run(() -> service.certify(request, call));
        return call;
    }

    @AfterEach
    void close() {
        slowReviewsEnd.release(IdentityService.THREADS);
        service.close();
        api.close();
    }

    @Test
    void newestWaitingRequestIsReviewedFirstAndCancelledOnesNever() throws ExecutionException, InterruptedException {
        Call oldest = ask("oldest");
        Call cancelled = ask("cancelled");
        ask("newest");
        cancelled.context.close();

        slowReviewsEnd.release();

        assertThat(oldest.answer.get()).isEqualTo(Status.Code.OK);
        assertThat(reviewed).containsExactly("newest", "oldest");
    }

    @Test
    void agentThatGaveUpManyWaitingRequestsIsStillServed() throws ExecutionException, InterruptedException {
        IntStream.range(0, 2_000).forEach(i -> ask("patient").context.close());
        Call last = ask("patient");

        slowReviewsEnd.release();

        assertThat(last.answer.get()).isEqualTo(Status.Code.OK);
        assertThat(reviewed).containsExactly("patient");
    }

    @Test
    void agentThatGaveUpDuringItsReviewGetsACertificateAtItsNextRequest()
            throws ExecutionException, InterruptedException {
        slow.getFirst().context.close();
        slowReviewsEnd.release(IdentityService.THREADS + 1);
        slow.getFirst().answer.get();

        assertThat(ask(SLOW + 0).answer.get()).isEqualTo(Status.Code.OK);
    }
}
