package dev.fusebox.agent.local;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.agent.http.StreamingBody;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.supervisor.Supervision;
import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.agent.supervisor.SupervisorState;
import dev.fusebox.agent.wire.ContactCodec;
import dev.fusebox.agent.wire.PodCodec;
import dev.fusebox.agent.wire.PrintableText;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Answers {@code POST /v1/supervisor}, by which {@code fusebox-run} reports its state. While its command runs, the
 * answer is a stream, and each line renews the command's lease. On the loop's thread.
 */
final class SupervisorRoute {
    /** Two for each supervisor, because the close of one stream may arrive after the request for the next. */
    static final int MAX_LEASES = 2 * LifelineConnections.MAX_HELD;

    private static final int MAX_IGNORED_LENGTH = 500;
    private static final Map<String, State> STATES =
            Map.of("waiting", State.WAITING, "running", State.RUNNING, "paused", State.PAUSED);
    private static final Map<String, OnJoin> ON_JOIN = Map.of("burn", OnJoin.BURN, "continue", OnJoin.CONTINUE);

    private final Supervision supervision;
    private final Supplier<String> whyDetached;
    private final DelayScheduler scheduler;
    private int leases;

    SupervisorRoute(Supervision supervision, Supplier<String> whyDetached, DelayScheduler scheduler) {
        this.whyDetached = whyDetached;
        this.supervision = supervision;
        this.scheduler = scheduler;
    }

    void answer(Caller caller, Request request, HttpResponder responder) {
        Map<String, String> fields = Json.plainFields(request.body()).orElse(Map.of());
        String group = fields.getOrDefault("group", "").strip();
        State state = STATES.get(fields.getOrDefault("state", ""));
        OptionalLong epoch = WholeNumber.parse(fields.getOrDefault("epoch", "0"), 0, Long.MAX_VALUE);
        OptionalLong grace = WholeNumber.parse(fields.getOrDefault("graceMilliseconds", "0"), 0, Long.MAX_VALUE);
        OptionalLong limit = WholeNumber.parse(fields.getOrDefault("failureLimit", "0"), 0, Integer.MAX_VALUE);
        OptionalLong held = WholeNumber.parse(
                fields.getOrDefault("hardLeaseMilliseconds", "0"), 0, ContactCodec.MAX_LEASE_MILLISECONDS);
        if (!caller.supervisor()) {
            responder.error(403, "only fusebox-run reports here");
        } else if ("aside".equals(fields.get("state"))) {
            stepAside(caller, responder);
        } else if (state == null) {
            responder.error(400, "state must be waiting, running or paused");
        } else if (epoch.isEmpty() || grace.isEmpty()) {
            responder.error(400, "epoch and graceMilliseconds must be whole numbers from 0");
        } else if (group.length() > GroupEpoch.MAX_NAME_LENGTH || !PrintableText.isPlain(group)) {
            responder.error(400, "group must have at most " + GroupEpoch.MAX_NAME_LENGTH + " printable characters");
        } else if (state == State.RUNNING && leases >= MAX_LEASES) {
            responder.error(429, "there are " + MAX_LEASES + " leases already: close one");
        } else {
            int limitedGrace = (int) Math.min(grace.getAsLong(), PodCodec.MAX_GRACE_MILLISECONDS);
            SupervisorState reported = new SupervisorState(
                    group,
                    state,
                    epoch.getAsLong(),
                    limitedGrace,
                    (int) limit.orElse(0),
                    (int) held.orElse(0),
                    ON_JOIN.getOrDefault(fields.getOrDefault("onJoin", ""), OnJoin.UNSTATED),
                    options(fields));
            supervision.report(caller.process(), reported);
            if (state == State.RUNNING) {
                new Lease(reported).begin(responder);
            } else {
                responder.json(200, json(supervision.answer(reported)));
            }
        }
    }

    /** A bad option counts as unstated, so that it does not cost a command its lease. */
    private static Optional<SupervisorOptions> options(Map<String, String> fields) {
        OptionalLong fenceBound =
                WholeNumber.parse(fields.getOrDefault("fenceBoundMilliseconds", "0"), 0, Integer.MAX_VALUE);
        String needsRank = fields.get("needsRank");
        String ignored = PrintableText.of(fields.getOrDefault("ignoredOptions", ""));
        return WholeNumber.parse(fields.getOrDefault("saveWithinMilliseconds", ""), 0, PodCodec.MAX_GRACE_MILLISECONDS)
                .stream()
                .mapToObj(millis -> SupervisorOptions.newBuilder()
                        .setSaveWithinMilliseconds((int) millis)
                        .setWatchRanks("true".equals(fields.get("watchRanks")))
                        .setRestarts("true".equals(fields.get("restarts")))
                        .setFenceBoundMilliseconds((int) fenceBound.orElse(0))
                        .setIgnored(ignored.substring(0, Math.min(ignored.length(), MAX_IGNORED_LENGTH))))
                .map(options -> needsRank == null ? options : options.setNeedsRank(!needsRank.equals("false")))
                .map(SupervisorOptions.Builder::build)
                .findFirst();
    }

    private void stepAside(Caller caller, HttpResponder responder) {
        if (supervision.stepAside(caller.process())) {
            responder.json(200, "{}\n");
        } else {
            responder.error(409, "the operator has not advised this pod to step aside");
        }
    }

    private void write(RunAdvice advice, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("advice");
        json.writeBooleanField("stepAside", advice.getAction() == RunAdvice.Action.STEP_ASIDE);
        json.writeNumberField("exitCode", advice.getAction() == RunAdvice.Action.EXIT ? advice.getExitCode() : 0);
        json.writeNumberField("exitEpoch", advice.getExitEpoch());
        json.writeStringField("reason", advice.getReason());
        json.writeBooleanField("endsAlone", advice.getEndsAlone());
        if (advice.getNoRankWorks()) {
            json.writeBooleanField("noRankWorks", true);
        }
        json.writeBooleanField("mayShrink", advice.getMayShrink());
        json.writeBooleanField("failWithRank", advice.getFailWithRank());
        if (advice.getServes()) {
            json.writeBooleanField("serves", true);
        }
        if (advice.getOperatorCounts()) {
            json.writeBooleanField("operatorCounts", true);
        }
        if (advice.hasRanks()) {
            writeRanks(advice.getRanks(), json);
        }
        json.writeEndObject();
    }

    /** The fields are those of a group in {@code /v1/groups}. */
    private void writeRanks(Roster ranks, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("ranks");
        json.writeStringField("group", ranks.getGroupEpoch().getGroup());
        json.writeNumberField("epoch", ranks.getGroupEpoch().getEpoch());
        json.writeArrayFieldStart("members");
        for (RosterMember member : ranks.getMembersList()) {
            json.writeStartObject();
            json.writeStringField("id", member.getId());
            json.writeStringField("name", member.getName());
            json.writeStringField("address", member.getAddress());
            json.writeBooleanField(
                    "self", member.getId().equals(supervision.self().value()));
            json.writeNumberField("rankOrder", member.getRankOrder());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private String json(SupervisorAnswer answer) {
        return Json.object(json -> {
            json.writeBooleanField("intact", answer.intact());
            json.writeBooleanField("over", answer.over());
            json.writeNumberField("timeoutMilliseconds", answer.timeoutMilliseconds());
            json.writeNumberField("periodMilliseconds", answer.periodMilliseconds());
            json.writeNumberField("silenceMilliseconds", answer.silenceMilliseconds());
            json.writeBooleanField("terminating", answer.terminating());
            json.writeStringField("supervisorAddress", answer.supervisorAddress());
            json.writeStringField("waitingFor", answer.barrier().getWaitingFor());
            json.writeBooleanField("exemptFromWait", answer.barrier().getExemptFromWait());
            json.writeBooleanField("cannotBegin", answer.barrier().getCannotBegin());
            json.writeStringField("whyDetached", whyDetached.get());
            if (answer.hardLease().milliseconds() > 0) {
                json.writeNumberField(
                        "hardLeaseMilliseconds", answer.hardLease().milliseconds());
                json.writeNumberField(
                        "hardLeaseEndMilliseconds", answer.hardLease().endMilliseconds());
            }
            if (!supervision.advice().equals(RunAdvice.getDefaultInstance())) {
                write(supervision.advice(), json);
            }
        });
    }

    private final class Lease implements StreamingBody.Listener {
        private final Supplier<SupervisorAnswer> renewals;
        private Runnable cancelRenewal = () -> {};
        private boolean closed;

        Lease(SupervisorState supervisor) {
            this.renewals = supervision.renewals(supervisor);
        }

        void begin(HttpResponder responder) {
            leases++;
            renew(responder.stream("application/jsonl", this));
        }

        private void renew(StreamingBody body) {
            SupervisorAnswer answer = renewals.get();
            if (body.isWritable()) {
                body.write(json(answer).strip() + "\n");
            }
            if (!closed) {
                cancelRenewal = scheduler.after(Nanos.ofMillis(answer.periodMilliseconds()), () -> renew(body));
            }
        }

        @Override
        public void writable() {
            // The next renewal is as good as the ones that were left out.
        }

        @Override
        public void closed() {
            closed = true;
            leases--;
            cancelRenewal.run();
        }
    }
}
