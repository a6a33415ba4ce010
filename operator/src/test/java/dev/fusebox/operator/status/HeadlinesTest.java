package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.ProblemStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeadlinesTest {
    @Test
    void jobWhoseFirstPodIsDeletedIsNoErrorWhileItsFuseIsIntact() {
        assertThat(now(Groups.state(1, Fuse.INTACT, List.of(A), List.of(), RemediationView.EMPTY)))
                .isEqualTo("Warning: A pod is ending or has gone, and no member has failed.");
    }

    @Test
    void jobThatLacksAPodAndHasAFailedMemberIsAnError() {
        assertThat(now(Groups.state(1, Fuse.INTACT, List.of(B), List.of(Groups.of("b")), RemediationView.EMPTY)))
                .isEqualTo("Error: pod-b stopped answering.");
    }

    private static String now(GroupState state) {
        ProblemStatus problem = first(state).problems.getFirst();
        return problem.severity + ": " + problem.headline;
    }
}
