package dev.fusebox.agent.local;

import com.google.common.base.CaseFormat;
import com.google.common.base.Enums;
import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.RequestHandler;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.supervisor.Supervision;
import dev.fusebox.agent.wire.HangCodec;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** The HTTP API for the application in this pod. On the loop's thread. */
public final class LocalApi implements RequestHandler, NoticeListener {
    private static final Logger LOG = Logger.getLogger(LocalApi.class.getName());
    private static final int MAX_REASON_LENGTH = 256;
    private static final int MAX_REMOVALS = 64;
    private static final Map<String, Integer> BODY_LIMITS = Map.of("/v1/ranks", 32 * 1024);

    private final MemberId self;
    private final Supplier<List<GroupView>> views;
    private final Supplier<List<Roster>> rosters;
    private final Consumer<Input> inputs;
    private final ServerSentEventStreams events;
    private final ApplicationHealth application;
    private final CommandFailures failures;
    private final SupervisorRoute supervisors;
    private final LifelineConnections lifelines;
    private final GroupBarrier rendezvous;
    private final IgnoredParameters ignored = new IgnoredParameters(LOG::warning);
    private final ProgressReports progress;

    /** The latest removal from each group that this member has not rejoined, for clients that missed the event. */
    private final SequencedMap<String, Notice.RemovedFromGroup> removals = new LinkedHashMap<>();

    /**
     * Creates the API, without subscribers.
     *
     * @param startMillis the wall clock time of this session's start, for event ids
     * @param views the current groups; the cost grows with their size, so this is called only on demand
     * @param rosters the current rosters, for member names
     * @param inputs receives the application's signals, and processes each before returning
     * @param whyDetached why the agent is not attached to the operator; empty if it is, or has no operator
     * @param scheduler runs timeouts
     */
    public LocalApi(
            MemberId self,
            long startMillis,
            Supplier<List<GroupView>> views,
            Supplier<List<Roster>> rosters,
            Consumer<Input> inputs,
            ApplicationHealth application,
            CommandFailures failures,
            Supervision supervision,
            Supplier<String> whyDetached,
            DelayScheduler scheduler,
            AgentCounters counts) {
        this.self = self;
        this.views = views;
        this.rosters = rosters;
        this.inputs = inputs;
        this.events = new ServerSentEventStreams(new EventRing(startMillis), counts);
        this.application = application;
        this.failures = failures;
        this.progress = new ProgressReports(application, ignored);
        this.lifelines = new LifelineConnections(application, supervision);
        this.supervisors = new SupervisorRoute(supervision, whyDetached, scheduler);
        this.rendezvous = new GroupBarrier(name -> GroupLookup.of(name, views.get()), self, whyDetached, scheduler);
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        NoticeEventMapper.event(notice, rosters.get()).ifPresent(event -> events.publish(event.name(), event.data()));
        if (notice instanceof Notice.RemovedFromGroup removal
                && !removal.reason().planned()) {
            removals.putLast(notice.groupEpoch().group(), removal);
            if (removals.size() > MAX_REMOVALS) {
                removals.pollFirstEntry();
            }
        } else if (notice instanceof Notice.RosterAcknowledged) {
            removals.remove(notice.groupEpoch().group());
        }
        if (notice instanceof Notice.FuseIntact) {
            rendezvous.changed();
        }
    }

    /** Sends a keep-alive on all event streams and lifelines. Called every 10 s. */
    public void beat() {
        events.beat();
        lifelines.beat();
    }

    /** Returns the number of requests that wait for a group to become Intact. */
    int waiting() {
        return rendezvous.waiting();
    }

    @Override
    public Map<String, Integer> bodyLimits() {
        return BODY_LIMITS;
    }

    @Override
    public void handle(Request request, HttpResponder responder) {
        Optional<String> refusal = RequestOriginCheck.refusal(request);
        if (refusal.isPresent()) {
            responder.error(403, refusal.get());
        } else {
            ignored.check(request);
            answer(request, responder);
        }
    }

    private void answer(Request request, HttpResponder responder) {
        if (request.hasPath("v1", "groups")) {
            allow("GET", request, responder, () -> responder.json(200, snapshot()));
        } else if (request.hasPath("v1", "events")) {
            allow("GET", request, responder, () -> subscribe(request, responder));
        } else if (request.hasPath("v1", "lifeline")) {
            allow("GET", request, responder, () -> lifelines.hold(caller(request), responder));
        } else if (request.hasPath("v1", "leave")) {
            allow("POST", request, responder, () -> leave(request, responder));
        } else if (request.hasPath("v1", "normal-exit")) {
            normalExit(request, responder);
        } else if (request.hasPath("v1", "terminating")) {
            post(request, responder, application::terminationBegins);
        } else if (request.hasPath("v1", "restarting")) {
            post(request, responder, () -> application.restarting(caller(request)));
        } else if (request.hasPath("v1", "restarted")) {
            post(request, responder, () -> application.restarted(caller(request)));
        } else if (request.hasPath("v1", "supervisor")) {
            allow("POST", request, responder, () -> supervisors.answer(caller(request), request, responder));
        } else if (request.hasPath("v1", "progress")) {
            post(request, responder, () -> progress.report(request));
        } else if (request.hasPath("v1", "ranks")) {
            allow("POST", request, responder, () -> progress.reportRanks(request, responder));
        } else if (request.hasPath("v1", "links")) {
            allow("GET", request, responder, () -> responder.json(200, LinksJson.of(application.pace())));
        } else if (request.hasPath("v1", "busy")) {
            allow("POST", request, responder, () -> progress.markBusy(request, responder));
        } else if (request.hasPath("v1", "diagnosis")) {
            post(request, responder, () -> diagnosis(request));
        } else {
            answerAboutGroup(request, responder);
        }
    }

    private void answerAboutGroup(Request request, HttpResponder responder) {
        if (request.hasPath("v1", "groups", "*", "await")) {
            allow("GET", request, responder, () -> {
                application.awaitsGroup();
                rendezvous.await(request.path().get(2), request, responder);
            });
        } else if (request.hasPath("v1", "groups", "*")) {
            allow(
                    "GET",
                    request,
                    responder,
                    () -> group(request, responder)
                            .ifPresent(view -> responder.json(200, GroupJson.group(view, self))));
        } else if (request.hasPath("v1", "groups", "*", "signal")) {
            allow(
                    "POST",
                    request,
                    responder,
                    () -> group(request, responder).ifPresent(view -> signal(view, request, responder)));
        } else if (request.hasPath("v1", "groups", "*", "failure")) {
            allow(
                    "POST",
                    request,
                    responder,
                    () -> group(request, responder)
                            .ifPresent(view -> failures.report(
                                    view.groupEpoch().group(),
                                    Json.plainFields(request.body()).orElse(Map.of()),
                                    application.epochSteps().last(),
                                    responder)));
        } else if (request.hasPath("v1", "groups", "*", "first-error")) {
            allow(
                    "GET",
                    request,
                    responder,
                    () -> group(request, responder)
                            .ifPresent(view -> failures.serve(
                                    view.groupEpoch().group(), view.groupEpoch().epoch(), responder)));
        } else if (request.hasPath("v1", "groups", "*", "blame")) {
            allow(
                    "GET",
                    request,
                    responder,
                    () -> group(request, responder)
                            .ifPresent(view ->
                                    failures.serveBlame(view.groupEpoch().group(), self, responder)));
        } else {
            responder.error(
                    404,
                    "unknown path: use /v1/groups, /v1/events, /v1/lifeline, /v1/progress, /v1/leave, /v1/terminating");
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
        return GroupJson.groups(views.get(), self, application.leaving(), removals.values());
    }

    private void leave(Request request, HttpResponder responder) {
        reason(request, responder).ifPresent(reason -> {
            application.leave(caller(request), reason);
            responder.answer(204, "text/plain", "");
        });
    }

    private void subscribe(Request request, HttpResponder responder) {
        String lastEventId = request.header("last-event-id").orElse("");
        events.subscribe(ConnectionPool.of(request), lastEventId, responder, this::snapshot);
    }

    private void normalExit(Request request, HttpResponder responder) {
        if (request.method().equals("GET")) {
            boolean awaited = application.awaitsNormalExit(caller(request));
            responder.json(200, Json.object(json -> json.writeBooleanField("awaited", awaited)));
        } else {
            post(request, responder, () -> application.exitsNormally(caller(request)));
        }
    }

    private void diagnosis(Request request) {
        Map<String, String> fields = Json.plainFields(request.body()).orElse(Map.of());
        inputs.accept(new Input.HangDiagnosed(HangCodec.diagnosis(
                fields.getOrDefault("activity", ""),
                fields.getOrDefault("errorLines", "").lines(),
                fields.getOrDefault("output", "").lines())));
    }

    private static Caller caller(Request request) {
        return new Caller(
                request.header("fusebox-process").orElse(""),
                request.header("fusebox-client").filter("run"::equals).isPresent());
    }

    /** Handles a POST without parameters. */
    private static void post(Request request, HttpResponder responder, Runnable action) {
        allow("POST", request, responder, () -> {
            if (Json.plainFields(request.body()).isEmpty()) {
                responder.error(400, "the body must be a JSON object, or empty");
            } else {
                action.run();
                responder.answer(204, "text/plain", "");
            }
        });
    }

    static Trigger trigger(Request request) {
        String name = Json.plainFields(request.body()).orElse(Map.of()).getOrDefault("trigger", "");
        return Enums.getIfPresent(Trigger.class, CaseFormat.UPPER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, name))
                .or(Trigger.REQUESTED);
    }

    private void signal(GroupView before, Request request, HttpResponder responder) {
        Optional<String> reason = reason(request, responder);
        if (reason.isEmpty()) {
            return;
        }
        String epoch = Json.plainFields(request.body()).orElse(Map.of()).getOrDefault("epoch", "");
        long current = before.groupEpoch().epoch();
        if (!epoch.isEmpty() && !WholeNumber.parse(epoch, 0, Long.MAX_VALUE).equals(OptionalLong.of(current))) {
            responder.error(409, "the epoch is " + current + " now, not " + epoch);
            return;
        }
        if (before.fuse() == FuseState.INTACT) {
            Trigger trigger = caller(request).supervisor() ? trigger(request) : Trigger.REQUESTED;
            inputs.accept(new Input.Signalled(before.groupEpoch().group(), trigger, reason.get()));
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
