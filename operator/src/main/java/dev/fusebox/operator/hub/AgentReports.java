package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.ingest.DropReason;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.FirstStep;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stores agents' messages in {@link AgentStates}. An agent may report only about its own groups, and only about epochs
 * that the operator has begun. Not thread-safe.
 */
record AgentReports(
        AgentStates agentStates,
        ClusterFacts facts,
        ManagedGroups groups,
        ExitQuestions exits,
        Consumer<HubEffect> effects) {
    /** Records one message of an agent. */
    void record(String uid, AgentMessage message, long nowNanos) {
        agentStates.onContact(uid, nowNanos);
        switch (message.getBodyCase()) {
            case GROUP -> {
                GroupReport report = message.getGroup();
                boolean burnt = report.getFuse() == FuseState.BURNT;
                record(uid, report.getGroupEpoch(), () -> agentStates.report(uid, report))
                        .ifPresent(group -> groups.reported(
                                group, uid, !burnt || !group.controller().hasEpoch()));
            }
            case MEMBER ->
                record(uid, message.getMember().getGroupEpoch(), () -> agentStates.report(uid, message.getMember()))
                        .ifPresent(groups::reported);
            case EVIDENCE ->
                record(uid, message.getEvidence().getGroupEpoch(), () -> agentStates.report(uid, message.getEvidence()))
                        .ifPresent(groups::reported);
            case IDLE -> {
                agentStates.refusedGroups(uid, message.getIdle().getRefusedGroupsList());
                message.getIdle()
                        .getProgressList()
                        .forEach(report -> groups.get(report.getGroupEpoch().getGroup())
                                .filter(group -> group.onProgress(uid, report, nowNanos))
                                .ifPresent(groups::markDirty));
                message.getIdle().getFirstStepsList().forEach(first -> firstStep(uid, first, nowNanos));
                message.getIdle().getLastAnswersList().forEach(last -> lastAnswer(uid, last, nowNanos));
                if (message.getIdle().hasPace()) {
                    groups.of(uid)
                            .forEach(group -> group.controller()
                                    .recovery()
                                    .paceReported(uid, message.getIdle().getPace()));
                }
                if (message.getIdle().hasFailure()) {
                    commandFailed(uid, message.getIdle().getFailure(), nowNanos);
                }
                boolean supervisorsChanged = message.getIdle().hasSupervisors()
                        && agentStates.supervisors(uid, message.getIdle().getSupervisors());
                if (agentStates.application(uid, message.getIdle().getApplication()) || supervisorsChanged) {
                    groups.agentStateChanged(uid);
                }
            }
            case PROBED -> {
                // Agents repeat their results, and the ticks evaluate a group with a case anyway.
                boolean repeated = new ProbeJudge(agentStates, nowNanos).isRepeated(uid, message.getProbed());
                agentStates.report(uid, message.getProbed(), nowNanos);
                if (!repeated) {
                    groups.agentChanged(uid);
                }
            }
            case ORDER_RESULT -> effects.accept(new HubEffect.OrderAnswered(uid, message.getOrderResult()));
            case EXIT_QUESTION -> exits.asked(uid, message.getExitQuestion().getNumber(), nowNanos);
            case HELLO, BODY_NOT_SET -> {}
        }
    }

    /**
     * Answers requests for contact, but only while this replica's claim is valid: the next leader counts from its
     * takeover. A pod whose group is deleted keeps its time to save.
     */
    void confirmContacts(String uid, IdleSummary idle, Moment now) {
        if (!now.leading()) {
            return;
        }
        for (ContactRequest request : idle.getContactRequestsList()) {
            boolean podExists = facts.pod(uid).isPresent();
            if (groups.get(request.getGroupEpoch().getGroup())
                    .map(group -> group.controller().confirm(uid, podExists, request, now.nanos()))
                    .orElse(podExists)) {
                OperatorMessage answer =
                        OperatorMessage.newBuilder().setContact(request).build();
                effects.accept(new HubEffect.Send(new AgentPush(uid, answer)));
            }
        }
    }

    private void lastAnswer(String uid, LastAnswer last, long nowNanos) {
        groups.get(last.getRequest().getGroupEpoch().getGroup())
                .ifPresent(group -> group.controller().onLastAnswer(uid, last, nowNanos));
    }

    private void firstStep(String uid, FirstStep first, long nowNanos) {
        groups.get(first.getGroupEpoch().getGroup())
                .filter(group -> group.controller().firstStepReported(uid, first, nowNanos))
                .ifPresent(groups::markDirty);
    }

    private void commandFailed(String uid, CommandFailure failure, long nowNanos) {
        groups.get(failure.getGroupEpoch().getGroup())
                .filter(group ->
                        group.controller().epoch() >= failure.getGroupEpoch().getEpoch())
                .ifPresent(group -> facts.pod(uid).filter(group.spec()::selects).ifPresent(pod -> {
                    group.controller().commandFailed(pod, failure, nowNanos);
                    groups.reported(
                            group, uid, !pod.live() && !group.controller().hasEpoch());
                }));
    }

    /**
     * Applies a report if its group and epoch are valid. Only a hello may name an epoch unknown to this operator,
     * because after a status is lost it is the only record of that epoch.
     *
     * @return the group, if the report was applied
     */
    private Optional<ManagedGroup> record(String uid, GroupEpoch about, BooleanSupplier report) {
        Optional<ManagedGroup> group = groups.get(about.getGroup());
        // Without the API server no group may be known yet. A group named in the hello may still exist, and its burn
        // must not be lost.
        long known = group.map(g -> g.controller().epoch()).orElseGet(() -> agentStates.epochOf(uid, about.getGroup()));
        boolean foreign = group.flatMap(
                        g -> facts.pod(uid).filter(pod -> !g.spec().selects(pod)))
                .isPresent();
        if (foreign) {
            effects.accept(new HubEffect.Dropped(uid, DropReason.FOREIGN_GROUP));
        } else if (about.getEpoch() > known) {
            effects.accept(new HubEffect.Dropped(
                    uid, known == 0 && group.isEmpty() ? DropReason.UNKNOWN_GROUP : DropReason.WRONG_EPOCH));
        } else if (report.getAsBoolean()) {
            return group;
        } else {
            effects.accept(new HubEffect.Dropped(uid, DropReason.STALE));
        }
        return Optional.empty();
    }
}
