package dev.fusebox.agent;

import dev.fusebox.agent.readiness.Readiness;

/** Lets the simulated kubelet ask an agent's readiness without HTTP. */
public final class AgentsReadiness {
    private AgentsReadiness() {}

    public static Readiness of(PodLifecycle pod) {
        return pod.readiness();
    }
}
