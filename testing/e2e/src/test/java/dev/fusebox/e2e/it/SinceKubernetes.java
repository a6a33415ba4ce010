package dev.fusebox.e2e.it;

import dev.fusebox.harness.cluster.ClusterAccess;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the test class on a Kubernetes older than this minor version. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SinceKubernetes.Condition.class)
@interface SinceKubernetes {
    int value();

    /** Reads the cluster's version. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            int needed = context.getRequiredTestClass()
                    .getAnnotation(SinceKubernetes.class)
                    .value();
            int found = ClusterAccess.minorVersion(
                    ClusterExtension.fixture(context).access().client());
            String reason = "Kubernetes 1." + found + ", needed 1." + needed;
            return found >= needed
                    ? ConditionEvaluationResult.enabled(reason)
                    : ConditionEvaluationResult.disabled(reason);
        }
    }
}
