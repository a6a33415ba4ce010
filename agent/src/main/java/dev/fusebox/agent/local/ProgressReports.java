package dev.fusebox.agent.local;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.wire.HangCodec;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads reports of steps and ranks. One without a usable step is still a sign of life. On the loop's thread. */
final class ProgressReports {
    /** The names of the step, in the order of preference. */
    static final List<String> STEP_NAMES = List.of("step", "global_step", "globalStep");

    private final ApplicationHealth application;
    private final IgnoredParameters ignored;
    private OptionalLong lastStep = OptionalLong.empty();

    ProgressReports(ApplicationHealth application, IgnoredParameters ignored) {
        this.application = application;
        this.ignored = ignored;
    }

    void report(Request request) {
        OptionalLong step = step(request);
        if (step.isPresent()) {
            application.progressed(request.header("fusebox-process").orElse(""), step.getAsLong());
            lastStep = step;
        } else {
            application.progressed();
        }
    }

    void reportRanks(Request request, HttpResponder responder) {
        try {
            application.ranksReported(nowNanos -> RankReportReader.read(request.body(), nowNanos));
            responder.answer(204, "text/plain", "");
        } catch (IllegalArgumentException invalid) {
            responder.error(400, String.valueOf(invalid.getMessage()));
        }
    }

    /** Returns the latest step that was reported. */
    OptionalLong lastStep() {
        return lastStep;
    }

    private OptionalLong step(Request request) {
        Map<String, String> body = Json.plainFields(request.body()).orElse(Map.of());
        for (Map<String, String> parameters : List.of(body, request.query())) {
            for (String name : STEP_NAMES) {
                String text = parameters.get(name);
                if (text != null) {
                    return parse(name, text);
                }
            }
        }
        return OptionalLong.empty();
    }

    private OptionalLong parse(String name, String text) {
        OptionalLong step = WholeNumber.parse(text, 0, HangCodec.MAX_STEP);
        if (step.isEmpty()) {
            ignored.warnOnce("/v1/progress has a \"" + name + "\" that is not a whole number from 0 to "
                    + HangCodec.MAX_STEP + ": the call counts as a sign of life, but hang detection ignores it");
        }
        return step;
    }
}
