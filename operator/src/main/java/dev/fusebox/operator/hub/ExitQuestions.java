package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.ExitAnswerOffer;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Takes the agents' questions whether an application's exit was planned. The watch of pods may be behind the kubelet's,
 * so each question needs a fresh read. Not thread-safe; time is an argument.
 */
final class ExitQuestions {
    /** The least time between two reads for one agent, which limits the load that it can put on the API server. */
    private static final long READ_INTERVAL_NANOS = 1_000_000_000L;

    private final ClusterFacts facts;
    private final Consumer<HubEffect> effects;
    private final Map<String, Long> readAtNanos = new HashMap<>();

    /** The agents that get their offer as soon as the watch shows their pod. */
    private final Set<String> withoutPod = new HashSet<>();

    ExitQuestions(ClusterFacts facts, Consumer<HubEffect> effects) {
        this.facts = facts;
        this.effects = effects;
    }

    void attached(String uid) {
        withoutPod.add(uid);
        facts.pod(uid).ifPresent(this::podChanged);
    }

    void podChanged(PodFact pod) {
        if (withoutPod.remove(pod.uid())) {
            OperatorMessage offer = OperatorMessage.newBuilder()
                    .setExitAnswerOffer(ExitAnswerOffer.newBuilder()
                            .setPodMayFinish(pod.containers().mayFinish()))
                    .build();
            effects.accept(new HubEffect.Send(new AgentPush(pod.uid(), offer)));
        }
    }

    void asked(String uid, long number, long nowNanos) {
        Long lastNanos = readAtNanos.get(uid);
        if (lastNanos == null || nowNanos - lastNanos >= READ_INTERVAL_NANOS) {
            facts.pod(uid).ifPresent(pod -> {
                readAtNanos.put(uid, nowNanos);
                effects.accept(new HubEffect.AnswerExit(pod, number));
            });
        }
    }

    void forget(String uid) {
        withoutPod.remove(uid);
        readAtNanos.remove(uid);
    }
}
