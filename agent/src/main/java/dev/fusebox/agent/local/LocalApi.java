package dev.fusebox.agent.local;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.RequestHandler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The HTTP API for the application in this pod. On the loop's thread. */
public final class LocalApi implements RequestHandler, NoticeListener {
    private static final int MAX_REASON_LENGTH = 256;
    private static final String TERMINATES = "the pod terminates";

    private final MemberId self;
    private final Settings settings;
    private final Supplier<List<GroupView>> views;
    private final Supplier<List<Roster>> rosters;
    private final Consumer<Input> inputs;
    private final ServerSentEventStreams events;
    private final PlannedExits exits;
    private final LifelineConnections lifelines;
    private final GroupBarrier rendezvous;
    private BooleanSupplier operatorAttached = () -> false;
    private Runnable onTermination = this::terminationBegins;
    private long progress;
    private boolean leaving;

    /**
     * Settings from the command line.
     *
     * @param localPrestop whether the pod's preStop hook uses this API, so that {@code /prestop} on the network is
     *     closed
     * @param requireClientHeader whether requests with effects need the header {@code Fusebox-Client}
     */
    public record Settings(boolean localPrestop, boolean requireClientHeader) {}

    /**
     * Creates the API, without subscribers.
     *
     * @param settings from the command line
     * @param bootCounter this session's counter
     * @param views the current groups; the cost grows with their size, so this is called only on demand
     * @param rosters the current rosters, for member names
     * @param inputs receives the application's inputs, and processes each before returning
     * @param scheduler runs timeouts
     */
    public LocalApi(
            MemberId self,
            Settings settings,
            long bootCounter,
            Supplier<List<GroupView>> views,
            Supplier<List<Roster>> rosters,
            Consumer<Input> inputs,
            DelayScheduler scheduler,
            AgentCounters counts) {
        this.self = self;
        this.settings = settings;
        this.views = views;
        this.rosters = rosters;
        this.inputs = inputs;
        this.events = new ServerSentEventStreams(new EventRing(bootCounter), counts);
        this.exits = new PlannedExits(
                inputs,
                () -> leave(TERMINATES),
                rosters,
                scheduler,
                () -> settings.localPrestop() && !operatorAttached.getAsBoolean() ? PlannedExits.EXEC_HOOK_NANOS : 0,
                System::nanoTime);
        this.lifelines = new LifelineConnections(exits::opened, exits::closed);
        this.rendezvous = new GroupBarrier(name -> GroupLookup.of(name, views.get()), self, scheduler);
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        NoticeEventMapper.event(notice, rosters.get()).ifPresent(event -> events.publish(event.name(), event.data()));
        exits.onNotice(notice, nowNanos);
        if (notice instanceof Notice.FuseIntact) {
            rendezvous.changed();
        }
    }

    /** Sends a keep-alive on all event streams and lifelines. Called every 10 s. */
    public void beat() {
        events.beat();
        lifelines.beat();
    }

    /** Returns the number of lifelines opened so far. */
    public long lifelinesOpened() {
        return lifelines.opened();
    }

    /** Returns the number of progress reports from the application. */
    public long progress() {
        return progress;
    }

    /** Returns the number of requests that wait for a group to become Intact. */
    int waiting() {
        return rendezvous.waiting();
    }

    /** Returns whether this member has announced a leave. */
    public boolean leaving() {
        return leaving;
    }

    /** Announces a leave. */
    public void leave(String reason) {
        leaving = true;
        inputs.accept(new Input.Leaving(reason));
    }

    /**
     * Sets the supplier that reports whether the operator, which also announces planned exits, is attached. The default
     * is not attached.
     */
    public void operatorAttached(BooleanSupplier isAttached) {
        operatorAttached = isAttached;
    }

    /** Replaces the action for the pod's local preStop hook. The default is {@link #terminationBegins}. */
    public void onTermination(Runnable action) {
        onTermination = action;
    }

    /** Handles the pod's local preStop hook: this member leaves once the last lifeline has closed. */
    public void terminationBegins() {
        exits.terminationBegins();
    }

    /** Returns whether the pod's preStop hook uses {@code /prestop} on the health port. */
    public boolean acceptsNetworkPrestop() {
        return !settings.localPrestop();
    }

    /** Handles {@code /prestop} on the health port. */
    public void onNetworkPrestop() {
        exits.onNetworkPrestop();
    }

    /** Handles the agent's termination signal: leaves if a preStop request has announced the termination. */
    public void terminated() {
        if (exits.terminating()) {
            leave(TERMINATES);
        }
    }

    @Override
    public void handle(Request request, HttpResponder responder) {
        Optional<String> refusal = RequestOriginCheck.refusal(request, settings.requireClientHeader());
        if (refusal.isPresent()) {
            responder.error(403, refusal.get());
        } else {
            answer(request, responder);
        }
    }

    private void answer(Request request, HttpResponder responder) {
        if (request.hasPath("v1", "groups")) {
            allow("GET", request, responder, () -> responder.json(200, snapshot()));
        } else if (request.hasPath("v1", "events")) {
            allow(
                    "GET",
                    request,
                    responder,
                    () -> events.subscribe(request.header("last-event-id").orElse(""), responder, this::snapshot));
        } else if (request.hasPath("v1", "lifeline")) {
            allow("GET", request, responder, () -> lifelines.hold(responder));
        } else if (request.hasPath("v1", "leave")) {
            allow("POST", request, responder, () -> leave(request, responder));
        } else if (request.hasPath("v1", "terminating")) {
            allow("POST", request, responder, () -> terminating(request, responder));
        } else if (request.hasPath("v1", "progress")) {
            allow("POST", request, responder, () -> progress(request, responder));
        } else if (request.hasPath("v1", "groups", "*", "await")) {
            allow(
                    "GET",
                    request,
                    responder,
                    () -> rendezvous.await(request.path().get(2), request, responder));
        } else if (request.hasPath("v1", "groups", "*")) {
            allow("GET", request, responder, () -> group(request, responder)
                    .ifPresent(view -> responder.json(200, GroupJson.group(view, self))));
        } else if (request.hasPath("v1", "groups", "*", "signal")) {
            allow("POST", request, responder, () -> group(request, responder)
                    .ifPresent(view -> signal(view, request, responder)));
        } else {
            responder.error(
                    404,
                    "nothing is here: see /v1/groups, /v1/events, /v1/lifeline, /v1/progress, /v1/leave, /v1/terminating");
        }
    }

    private static void allow(String method, Request request, HttpResponder responder, Runnable action) {
        if (request.method().equals(method)) {
            action.run();
        } else {
            responder.error(405, "use " + method + " here");
        }
    }

    private String snapshot() {
        return GroupJson.groups(views.get(), self, leaving || exits.terminating());
    }

    private void leave(Request request, HttpResponder responder) {
        reason(request, responder).ifPresent(reason -> {
            leave(reason);
            responder.answer(204, "text/plain", "");
        });
    }

    private void terminating(Request request, HttpResponder responder) {
        if (isObject(request, responder)) {
            onTermination.run();
            responder.answer(204, "text/plain", "");
        }
    }

    /** Counts a progress report, for the metrics and for progress checks. */
    private void progress(Request request, HttpResponder responder) {
        if (isObject(request, responder)) {
            progress++;
            responder.answer(204, "text/plain", "");
        }
    }

    /** Returns whether the body is a JSON object or empty; otherwise responds with an error. */
    private static boolean isObject(Request request, HttpResponder responder) {
        boolean is = Json.plainFields(request.body()).isPresent();
        if (!is) {
            responder.error(400, "the body must be a JSON object, or empty");
        }
        return is;
    }

    private void signal(GroupView before, Request request, HttpResponder responder) {
        Optional<String> reason = reason(request, responder);
        if (reason.isEmpty()) {
            return;
        }
        String epoch = Json.plainFields(request.body()).orElse(Map.of()).getOrDefault("epoch", "");
        if (!epoch.isEmpty() && !epoch.equals(Long.toString(before.groupEpoch().epoch()))) {
            responder.error(409, "the epoch is " + before.groupEpoch().epoch() + " now, not " + epoch);
            return;
        }
        if (before.fuse() == FuseState.INTACT) {
            inputs.accept(new Input.Signalled(before.groupEpoch().group(), reason.get()));
        }
        GroupView after = views.get().stream()
                .filter(view -> view.groupEpoch().equals(before.groupEpoch()))
                .findFirst()
                .orElse(before);
        if (after.fuse() == FuseState.BURNT) {
            responder.json(200, GroupJson.group(after, self));
        } else if (after.fuse() == FuseState.FORMING) {
            responder.error(409, "the fuse is still forming: wait for fuse-intact");
        } else {
            responder.error(409, "this group's fate is None: its fuse never burns");
        }
    }

    private static Optional<String> reason(Request request, HttpResponder responder) {
        Optional<Map<String, String>> fields = Json.plainFields(request.body());
        if (fields.isEmpty()) {
            responder.error(400, "the body must be a JSON object, or empty");
            return Optional.empty();
        }
        String reason = PrintableText.of(fields.get().getOrDefault("reason", ""));
        if (reason.length() > MAX_REASON_LENGTH) {
            responder.error(400, "reason must have at most " + MAX_REASON_LENGTH + " characters");
            return Optional.empty();
        }
        return Optional.of(reason);
    }

    /** Returns the group that the path names; otherwise responds with an error and returns empty. */
    private Optional<GroupView> group(Request request, HttpResponder responder) {
        return switch (GroupLookup.of(request.path().get(2), views.get())) {
            case GroupLookup.Found found -> Optional.of(found.view());
            case GroupLookup.Unknown unknown -> {
                responder.error(404, unknown.reason());
                yield Optional.empty();
            }
            case GroupLookup.Ambiguous several -> {
                responder.error(409, several.reason());
                yield Optional.empty();
            }
        };
    }
}
