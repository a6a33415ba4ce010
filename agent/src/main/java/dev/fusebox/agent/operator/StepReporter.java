package dev.fusebox.agent.operator;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.FirstStep;
import dev.fusebox.proto.v1.TimedStep;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the first step of each epoch, which ends the timeline of the incident before it. Not thread-safe. */
final class StepReporter {
    /** Leaves room in the operator's limit of 64 KiB for a message. */
    private static final int MAX_STEPS = 16;

    private Set<GroupEpoch> reported = Set.of();

    boolean hasChanged(EpochSteps steps) {
        return !reported.containsAll(steps.first().keySet());
    }

    List<FirstStep> report(EpochSteps steps, long nowNanos) {
        Map<GroupEpoch, EpochSteps.Step> first = steps.first();
        reported = first.keySet();
        return first.entrySet().stream()
                .map(entry -> FirstStep.newBuilder()
                        .setGroupEpoch(GroupCodec.encode(entry.getKey()))
                        .setStep(encode(entry.getValue(), nowNanos))
                        .build())
                .sorted(Comparator.comparingLong(step -> step.getStep().getAgeMilliseconds()))
                .limit(MAX_STEPS)
                .toList();
    }

    static TimedStep encode(EpochSteps.Step step, long nowNanos) {
        return TimedStep.newBuilder()
                .setNumber(step.number())
                .setAgeMilliseconds(Math.max(0, Nanos.toMillis(nowNanos - step.atNanos())))
                .build();
    }
}
