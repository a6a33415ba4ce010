package dev.fusebox.operator;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import dev.fusebox.operator.identity.CallerLimits;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Authorizes requests for metrics by the cluster's own rules: the caller needs a bearer token with the right to GET
 * /metrics. An accepted token is cached for a minute. Callers with refused tokens are rate-limited. Thread-safe.
 */
final class MetricsAuthorizer extends Authenticator {
    private static final String SCHEME = "Bearer ";
    private static final long CACHE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_CACHED_TOKENS = 100;
    private static final int TOO_MANY_REQUESTS = 429;

    private static final Result ALLOWED = new Success(new HttpPrincipal("scraper", "metrics"));

    private final Predicate<String> mayRead;
    private final LongSupplier clock;
    private final CallerLimits limits;
    private final Map<String, Long> allowed = new LinkedHashMap<>();

    /**
     * Creates a check with an empty cache.
     *
     * @param mayRead asks the API server about a token
     * @param clock monotonic nanoseconds
     */
    MetricsAuthorizer(Predicate<String> mayRead, LongSupplier clock) {
        this.mayRead = mayRead;
        this.clock = clock;
        this.limits = new CallerLimits(clock);
    }

    /** Returns whether the bearer of the token may GET /metrics. */
    static boolean mayRead(KubernetesClient client, String token) {
        TokenReviewStatus review = client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .endSpec()
                        .build())
                .getStatus();
        if (!Boolean.TRUE.equals(review.getAuthenticated())) {
            return false;
        }
        UserInfo user = review.getUser();
        return Boolean.TRUE.equals(client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(user.getUsername())
                        .withGroups(user.getGroups())
                        .withNewNonResourceAttributes()
                        .withPath("/metrics")
                        .withVerb("get")
                        .endNonResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed());
    }

    @Override
    public Result authenticate(HttpExchange exchange) {
        String header = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (!header.startsWith(SCHEME)) {
            return new Failure(HttpURLConnection.HTTP_UNAUTHORIZED);
        }
        String token = header.substring(SCHEME.length());
        if (wasAllowed(token)) {
            return ALLOWED;
        }
        String caller = exchange.getRemoteAddress().getAddress().getHostAddress();
        return limits.tryAcquire(caller) ? ask(caller, token) : new Failure(TOO_MANY_REQUESTS);
    }

    /** Asks the API server without holding a lock, so that other requests are served concurrently. */
    private Result ask(String caller, String token) {
        boolean refused = false;
        try {
            refused = !mayRead.test(token);
            if (refused) {
                return new Failure(HttpURLConnection.HTTP_FORBIDDEN);
            }
            remember(token);
            return ALLOWED;
        } catch (KubernetesClientException absent) {
            return new Failure(HttpURLConnection.HTTP_UNAVAILABLE);
        } finally {
            limits.end(caller, refused);
        }
    }

    private synchronized boolean wasAllowed(String token) {
        Long since = allowed.get(token);
        return since != null && clock.getAsLong() - since < CACHE_NANOS;
    }

    private synchronized void remember(String token) {
        allowed.remove(token);
        allowed.put(token, clock.getAsLong());
        if (allowed.size() > MAX_CACHED_TOKENS) {
            allowed.remove(allowed.keySet().iterator().next());
        }
    }
}
