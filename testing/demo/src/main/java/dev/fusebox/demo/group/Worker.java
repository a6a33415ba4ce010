package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.OptionalLong;

/** A member's application. It computes steps while its agent says that the fuse is intact, and reports each. */
final class Worker {
    private final int rank;
    private final AgentClient agent;
    private final Lockstep job;
    private volatile boolean stuck;

    Worker(int rank, AgentClient agent, Lockstep job) {
        this.rank = rank;
        this.agent = agent;
        this.job = job;
    }

    /** A stuck worker computes nothing, and does not tell its agent why. */
    void stuck(boolean isStuck) {
        stuck = isStuck;
    }

    void tryStep() throws InterruptedException {
        JsonNode group = agent.call("GET", "/v1/groups/" + Manifests.NAME).orElse(MissingNode.getInstance());
        if (stuck || !group.path("fuse").asText().equals("Intact")) {
            return;
        }
        long epoch = group.path("epoch").asLong();
        OptionalLong step = job.next(rank, epoch);
        if (step.isPresent()
                && agent.call("POST", "/v1/progress?step=" + step.getAsLong()).isPresent()) {
            job.arrive(rank, epoch);
        }
    }
}
