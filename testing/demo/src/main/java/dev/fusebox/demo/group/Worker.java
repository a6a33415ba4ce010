package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.OptionalLong;

/** A member's application. It computes steps while its agent says that the fuse is intact, and reports each. */
final class Worker {
    private final int rank;
    private final AgentClient agent;
    private final Lockstep job;
    private volatile long epoch;
    private volatile long stuckEpoch;

    Worker(int rank, AgentClient agent, Lockstep job) {
        this.rank = rank;
        this.agent = agent;
        this.job = job;
    }

    /** A stuck worker computes nothing until the next epoch, and does not tell its agent why. */
    void stick() {
        stuckEpoch = epoch;
    }

    void unstick() {
        stuckEpoch = 0;
    }

    void tryStep() throws InterruptedException {
        JsonNode group = agent.call("GET", "/v1/groups/" + Manifests.NAME).orElse(MissingNode.getInstance());
        if (!group.path("fuse").asText().equals("Intact")) {
            return;
        }
        epoch = group.path("epoch").asLong();
        if (epoch == stuckEpoch) {
            return;
        }
        OptionalLong step = job.next(rank, epoch);
        if (step.isPresent()
                && agent.call("POST", "/v1/progress?step=" + step.getAsLong()).isPresent()) {
            job.arrive(rank, epoch);
        }
    }
}
