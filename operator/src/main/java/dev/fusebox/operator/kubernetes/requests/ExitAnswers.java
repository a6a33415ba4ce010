package dev.fusebox.operator.kubernetes.requests;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.hub.HubEffect;
import dev.fusebox.proto.v1.ExitAnswer;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Tells an agent from a fresh read whether its pod is being deleted. The kubelet stops an application only after the
 * deletion is stored, so a read that begins after the exit cannot miss it. Thread-safe.
 *
 * @param pods reads a pod by namespace and name
 */
public record ExitAnswers(
        BiFunction<String, String, Read<PodFact>> pods, Executor executor, Consumer<AgentPush> agents) {
    private static final int THREADS = 4;

    /** An agent waits for less than a second, so a longer queue would only hold questions that have expired. */
    private static final int MAX_WAITING = 64;

    /** Returns an executor that drops the oldest question when too many wait. */
    public static Executor boundedExecutor() {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(MAX_WAITING),
                Thread.ofVirtual().name("exit-answers").factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /** Reads the pod on the executor, and sends the answer unless the read fails. */
    public void answer(HubEffect.AnswerExit question) {
        PodFact pod = question.pod();
        executor.execute(() -> isPlanned(pod).ifPresent(planned -> {
            ExitAnswer.Builder answer =
                    ExitAnswer.newBuilder().setNumber(question.number()).setPlanned(planned);
            agents.accept(new AgentPush(
                    pod.uid(),
                    OperatorMessage.newBuilder().setExitAnswer(answer).build()));
        }));
    }

    private Optional<Boolean> isPlanned(PodFact pod) {
        return switch (pods.apply(pod.namespace(), pod.name())) {
            case Read.Found<PodFact> now ->
                Optional.of(now.value().ending() || !now.value().uid().equals(pod.uid()));
            case Read.Absent<PodFact> gone -> Optional.of(true);
            case Read.Unknown<PodFact> failed -> Optional.empty();
        };
    }
}
