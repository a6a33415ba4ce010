package dev.fusebox.agent.local;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.wire.HangCodec;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Passes the failures of this pod's command to the operator, which finds the group's first error, and serves that to
 * the application. On the loop's thread.
 */
public final class CommandFailures {
    private static final int MAX_EXIT_CODE = 255;

    private final Consumer<CommandFailure> operator;
    private final Map<String, FirstError> byGroup = new HashMap<>();
    private final Map<String, Blame> blames = new HashMap<>();

    public CommandFailures(Consumer<CommandFailure> operator) {
        this.operator = operator;
    }

    /** Stores the first error that came with a group's roster. */
    public void put(String group, FirstError error) {
        byGroup.put(group, error);
    }

    /** Stores the blame that came with a group's roster. */
    public void put(String group, Blame blame) {
        blames.put(group, blame);
    }

    /** Forgets a group that this member is no longer in. */
    public void remove(String group) {
        byGroup.remove(group);
        blames.remove(group);
    }

    /** Answers {@code POST /v1/groups/NAME/failure}. */
    void report(String group, Map<String, String> fields, Optional<EpochSteps.Step> step, HttpResponder responder) {
        CommandFailure.Builder failure = CommandFailure.newBuilder();
        try {
            CommandError.Builder error = failure.setGroupEpoch(GroupEpoch.newBuilder()
                            .setGroup(group)
                            .setEpoch(number(fields, "epoch", 1, HangCodec.MAX_STEP)))
                    .setAgeMilliseconds((int) number(fields, "ageMilliseconds", 0, Integer.MAX_VALUE))
                    .setGiveUpAfter((int) number(fields, "giveUpAfter", 0, Integer.MAX_VALUE))
                    .setBurntFuse(Boolean.parseBoolean(fields.get("burntFuse")))
                    .setSymptom(symptom(fields.getOrDefault("symptom", "")))
                    .getErrorBuilder()
                    .setExitCode((int) number(fields, "exitCode", 0, MAX_EXIT_CODE))
                    .addAllLines(lines(fields, "errorLines"));
            step.ifPresent(last -> error.setStep(last.number()));
            addTraits(failure, fields);
        } catch (IllegalArgumentException outOfRange) {
            responder.error(400, String.valueOf(outOfRange.getMessage()));
            return;
        }
        operator.accept(failure.build());
        responder.answer(204, "text/plain", "");
    }

    /**
     * The traits go with every report, because only the agent has the lines that are withheld from the operator. When
     * the lines must stay in the pod, the decisive line stays there too, and the supervisor's summary stands for both.
     */
    private static void addTraits(CommandFailure.Builder failure, Map<String, String> fields) {
        List<String> shown = failure.getError().getLinesList();
        List<String> lines = shown.isEmpty() ? lines(fields, "withheldLines") : shown;
        String decisive = String.join(" ", lines(fields, "decisiveLine"));
        failure.setTraits(ErrorLines.traits(decisive, lines));
        if (shown.isEmpty()) {
            List<String> summary = lines(fields, "summary");
            failure.setDecisiveLine(summary.isEmpty() ? "" : summary.getFirst())
                    .getErrorBuilder()
                    .addAllLines(summary);
        } else {
            failure.setDecisiveLine(decisive);
        }
    }

    /** Answers {@code GET /v1/groups/NAME/first-error}. */
    void serve(String group, long currentEpoch, HttpResponder responder) {
        FirstError first = byGroup.get(group);
        if (first == null || first.getEpoch() != currentEpoch - 1) {
            responder.error(404, "this agent knows of no failed command in the previous epoch");
            return;
        }
        responder.json(200, Json.object(json -> {
            json.writeNumberField("epoch", first.getEpoch());
            json.writeStringField("pod", first.getPodName());
            if (first.getError().getExitCode() != 0) {
                json.writeNumberField("exitCode", first.getError().getExitCode());
            }
            if (first.getError().hasStep()) {
                json.writeNumberField("step", first.getError().getStep());
            }
            json.writeStringField(
                    "errorLines", String.join("\n", first.getError().getLinesList()));
            json.writeNumberField("repeats", first.getRepeats());
            json.writeBooleanField("givenUp", first.getGivenUp());
        }));
    }

    /** Answers {@code GET /v1/groups/NAME/blame}. */
    void serveBlame(String group, MemberId self, HttpResponder responder) {
        Blame blame = blames.get(group);
        if (blame == null) {
            responder.error(404, "the operator has weighed no failure of a command in this group");
            return;
        }
        responder.json(200, Json.object(json -> {
            json.writeNumberField("epoch", blame.getEpoch());
            json.writeStringField("cause", PrintableText.of(blame.getCause()));
            json.writeBooleanField("charged", blame.getChargedList().contains(self.value()));
            json.writeBooleanField("unsettled", blame.getUnsettled());
            json.writeBooleanField("unclear", blame.getUnclear());
        }));
    }

    /** A later {@code fusebox-run} may know more symptoms, so an unknown one is no error. */
    private static CommandFailure.Symptom symptom(String name) {
        return Arrays.stream(CommandFailure.Symptom.values())
                .filter(known -> known != CommandFailure.Symptom.UNRECOGNIZED)
                .filter(known -> known.name().replace("_", "").equalsIgnoreCase(name))
                .findFirst()
                .orElse(CommandFailure.Symptom.SYMPTOM_UNSPECIFIED);
    }

    private static long number(Map<String, String> fields, String name, long min, long max) {
        return WholeNumber.parse(fields.getOrDefault(name, "0"), min, max)
                .orElseThrow(() ->
                        new IllegalArgumentException(name + " must be a whole number from " + min + " to " + max));
    }

    private static List<String> lines(Map<String, String> fields, String name) {
        return HangCodec.diagnosis("", fields.getOrDefault(name, "").lines(), Stream.empty())
                .errorLines();
    }
}
