package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.identity.SpiffeId;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatusBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TokenCheckTest {
    private static final String EXTRA = "authentication.kubernetes.io/";
    private static final SpiffeId.Pod POD = new SpiffeId.Pod("team", "default", "uid-1");
    private static final TokenCheck.Bearer BEARER = new TokenCheck.Bearer(POD, "trainer-0", "n1");

    /** As a real API server answers for a token of a pod. */
    private static TokenReviewStatusBuilder good() {
        return new TokenReviewStatusBuilder()
                .withAuthenticated(true)
                .withAudiences("fusebox.dev")
                .withNewUser()
                .withUsername("system:serviceaccount:team:default")
                .withExtra(Map.of(
                        EXTRA + "pod-uid", List.of("uid-1"),
                        EXTRA + "pod-name", List.of("trainer-0"),
                        EXTRA + "node-name", List.of("n1")))
                .endUser();
    }

    private static Pod pod(String uid, String node) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("trainer-0")
                .withUid(uid)
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .endSpec()
                .build();
    }

    private static void refuses(TokenReviewStatus status, String why) {
        assertThatThrownBy(() -> TokenCheck.bearer(status))
                .isInstanceOf(TokenCheck.InvalidTokenException.class)
                .hasMessageContaining(why);
    }

    private static void refuses(@Nullable Pod pod, String why) {
        assertThatThrownBy(() -> TokenCheck.check(BEARER, pod))
                .isInstanceOf(TokenCheck.InvalidTokenException.class)
                .hasMessageContaining(why);
    }

    @Test
    void validPodBoundTokenIdentifiesItsPodAndNode() throws TokenCheck.InvalidTokenException {
        assertThat(TokenCheck.bearer(good().build())).isEqualTo(BEARER);
        TokenCheck.check(BEARER, pod("uid-1", "n1"));
    }

    @Test
    void tokenThatIsInvalidForAnotherAudienceOrNotPodBoundIsRefused() {
        refuses(good().withAuthenticated(false).build(), "not valid");
        refuses(good().withError("the webhook is away").build(), "could not check");
        refuses(good().withAudiences("https://kubernetes.default.svc").build(), "audience is not");
        refuses(good().withAudiences(List.of()).build(), "audience is not");
        refuses(good().editUser().withExtra(Map.of()).endUser().build(), "not bound to a pod");
        refuses(good().editUser().withUsername("alice").endUser().build(), "not bound to a pod");
    }

    @Test
    void tokenIsRefusedIfItsPodIsGoneTerminatingOrOnAnotherNode() {
        refuses((Pod) null, "gone");
        refuses(pod("uid-2", "n1"), "gone");
        refuses(pod("uid-1", "n2"), "another node");
        Pod ending = pod("uid-1", "n1");
        ending.getMetadata().setDeletionTimestamp("2026-01-01T12:00:00Z");
        refuses(ending, "ending");
    }
}
