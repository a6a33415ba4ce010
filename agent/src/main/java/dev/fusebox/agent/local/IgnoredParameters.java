package dev.fusebox.agent.local;

import com.google.common.base.Ascii;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.wire.PrintableText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Warns once about each parameter that the agent ignores. Such a request is not refused, because released agents
 * accept it. On the loop's thread.
 */
final class IgnoredParameters {
    /** Bounds the log and the memory if a program invents names. */
    static final int MAX_WARNINGS = 32;

    private static final int MAX_NAME_LENGTH = 64;

    /** The routes through which applications pass parameters. */
    private static final List<Route> ROUTES = List.of(
            new Route("v1/progress", ProgressReports.STEP_NAMES, ProgressReports.STEP_NAMES),
            new Route("v1/busy", List.of("id", "seconds"), List.of()),
            new Route("v1/leave", List.of("reason"), List.of()),
            new Route("v1/groups/*/signal", List.of("reason", "epoch", "trigger"), List.of()),
            new Route("v1/groups/*/await", List.of(), List.of("epoch", "timeoutMilliseconds")));

    private final Consumer<String> log;
    private final Set<String> warnings = new HashSet<>();

    private record Route(String path, List<String> bodyNames, List<String> queryNames) {}

    IgnoredParameters(Consumer<String> log) {
        this.log = log;
    }

    /** Warns about the parameters of this request that its route does not read. */
    void check(Request request) {
        for (Route route : ROUTES) {
            if (request.hasPath(route.path().split("/", -1))) {
                check(request, route);
            }
        }
    }

    void warnOnce(String warning) {
        if (warnings.size() < MAX_WARNINGS && warnings.add(warning)) {
            log.accept(warning);
        }
    }

    private void check(Request request, Route route) {
        Map<String, String> scalars = Json.plainFields(request.body()).orElse(Map.of());
        for (String name : Json.fieldNames(request.body())) {
            if (!route.bodyNames().contains(name) || !scalars.containsKey(name)) {
                warn(route, name, "body", route.bodyNames());
            }
        }
        for (String name : request.query().keySet()) {
            if (!name.isEmpty() && !route.queryNames().contains(name)) {
                warn(route, name, "query", route.queryNames());
            }
        }
    }

    private void warn(Route route, String name, String place, List<String> known) {
        warnOnce("/" + route.path() + " ignores \"" + PrintableText.of(Ascii.truncate(name, MAX_NAME_LENGTH, "..."))
                + "\" in the " + place + ", where it reads "
                + (known.isEmpty() ? "nothing" : "only single values named " + String.join(", ", known))
                + "; the rest of the request counts");
    }
}
