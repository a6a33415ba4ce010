package dev.fusebox.operator.identity;

import dev.fusebox.identity.SpiffeId;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a token to its pod by a TokenReview. The pod must exist, run on the node that the token names, and not be
 * terminating.
 */
final class TokenCheck {
    static final String AUDIENCE = "fusebox.dev";
    private static final Pattern ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):([^:]+)");
    private static final String EXTRA = "authentication.kubernetes.io/";

    private final KubernetesClient client;

    TokenCheck(KubernetesClient client) {
        this.client = client;
    }

    /** The token was not accepted; the message says why. */
    static final class InvalidTokenException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidTokenException(String why) {
            super(why);
        }
    }

    /**
     * A token's pod.
     *
     * @param node empty if the API server does not say
     */
    record Bearer(SpiffeId.Pod pod, String name, String node) {}

    /** Returns the token's pod. Blocks for two requests. */
    SpiffeId.Pod pod(String token) throws InvalidTokenException {
        TokenReview review = client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .withAudiences(AUDIENCE)
                        .endSpec()
                        .build());
        Bearer bearer = bearer(review.getStatus());
        check(
                bearer,
                client.pods()
                        .inNamespace(bearer.pod().namespace())
                        .withName(bearer.name())
                        .get());
        return bearer.pod();
    }

    static Bearer bearer(@Nullable TokenReviewStatus status) throws InvalidTokenException {
        if (status == null || !Boolean.TRUE.equals(status.getAuthenticated())) {
            throw new InvalidTokenException("the token is not valid");
        }
        if (status.getError() != null && !status.getError().isEmpty()) {
            throw new InvalidTokenException("the API server could not check the token");
        }
        // An authenticator that ignores audiences does not echo ours, and the token may be meant for another service.
        if (status.getAudiences() == null || !status.getAudiences().contains(AUDIENCE)) {
            throw new InvalidTokenException("the token's audience is not " + AUDIENCE);
        }
        UserInfo user = status.getUser();
        Matcher account = ACCOUNT.matcher(String.valueOf(user.getUsername()));
        Map<String, List<String>> extra = Optional.ofNullable(user.getExtra()).orElse(Map.of());
        String uid = only(extra, "pod-uid");
        String name = only(extra, "pod-name");
        if (!account.matches() || uid.isEmpty() || name.isEmpty()) {
            throw new InvalidTokenException("the token is not bound to a pod");
        }
        return new Bearer(new SpiffeId.Pod(account.group(1), account.group(2), uid), name, only(extra, "node-name"));
    }

    static void check(Bearer bearer, @Nullable Pod pod) throws InvalidTokenException {
        if (pod == null || !bearer.pod().uid().equals(pod.getMetadata().getUid())) {
            throw new InvalidTokenException("the token's pod is gone");
        }
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            throw new InvalidTokenException("the token's pod is ending");
        }
        if (!bearer.node().isEmpty() && !bearer.node().equals(pod.getSpec().getNodeName())) {
            throw new InvalidTokenException("the token's pod is on another node");
        }
    }

    private static String only(Map<String, List<String>> extra, String key) {
        List<String> values = extra.getOrDefault(EXTRA + key, List.of());
        return values.size() == 1 ? values.get(0) : "";
    }
}
