package dev.fusebox.agent.local;

import com.google.common.primitives.Doubles;
import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.wire.HangCodec;
import dev.fusebox.core.roster.HangSettings;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads reports of steps, ranks and silent work. One without a usable step still counts. On the loop's thread. */
final class ProgressReports {
    /** The names of the step, in the order of preference. */
    static final List<String> STEP_NAMES = List.of("step", "global_step", "globalStep");

    private static final int MAX_ID_LENGTH = 64;

    private final ApplicationHealth application;
    private final IgnoredParameters ignored;

    ProgressReports(ApplicationHealth application, IgnoredParameters ignored) {
        this.application = application;
        this.ignored = ignored;
    }

    void report(Request request) {
        OptionalLong step = step(request);
        if (step.isPresent()) {
            application.progressed(request.header("fusebox-process").orElse(""), step.getAsLong());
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

    /** A mark that is too long is cut, because a refusal would leave the work unprotected. */
    void markBusy(Request request, HttpResponder responder) {
        Map<String, String> fields = Json.plainFields(request.body()).orElse(Map.of());
        String id = fields.getOrDefault("id", "");
        Double seconds = Doubles.tryParse(fields.getOrDefault("seconds", ""));
        if (seconds == null || seconds.isNaN() || seconds < 0) {
            responder.error(
                    400, "the body must be a JSON object whose \"seconds\" is a number from 0; 0 ends the mark");
        } else if (id.length() > MAX_ID_LENGTH) {
            responder.error(400, "id must have at most " + MAX_ID_LENGTH + " characters");
        } else {
            application.markBusy(id, (long) (Math.min(seconds, HangSettings.MAX_SECONDS) * 1e9));
            responder.answer(204, "text/plain", "");
        }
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
