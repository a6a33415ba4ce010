package dev.fusebox.agent.wire;

import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decodes messages from the operator. */
public final class OperatorCodec {
    /** Maximum number of case subjects. */
    public static final int MAX_SUBJECTS = 32;

    private static final int MAX_WAIT_REASON_LENGTH = 1_024;
    private static final int MAX_RETRY_MILLISECONDS = 600_000;

    private OperatorCodec() {}

    /** A decoded message from the operator. */
    public sealed interface Command {}

    /** An input for the member. */
    public record MemberInput(Input input) implements Command {}

    /** The same fact about one member or several. */
    public record FactsReported(List<Input.FactReported> facts) implements Command {
        public FactsReported {
            facts = List.copyOf(facts);
        }
    }

    /** A roster for the member, and the rules in it for this pod. */
    public record RosterPushed(Roster roster, PodRules rules) implements Command {}

    /** The difference from the group's previous roster, and the new rules for this pod. */
    public record RosterChanged(RosterDiff diff, PodRules rules) implements Command {}

    /** A group waits for its next epoch. */
    public record AtBarrier(BarrierStatus status) implements Command {}

    /** What the workload means for a command that a label wraps. */
    public record Advised(RunAdvice advice) implements Command {}

    /** What a group asks of the readiness probe. */
    public record ReadinessSet(ReadinessRule rule) implements Command {}

    /** An order to restart this pod's containers. */
    public record RestartOrdered(RestartOrder order) implements Command {}

    /** The case subjects to probe; replaces the previous list. */
    public record WatchCases(List<CaseSubject> subjects) implements Command {
        public WatchCases {
            subjects = List.copyOf(subjects);
        }
    }

    /**
     * The replica refuses the stream.
     *
     * @param leaderAddress host:port of the leader to try instead; empty if unknown
     */
    public record Refused(String reason, String leaderAddress, int retryAfterMilliseconds) implements Command {}

    /** The operator has received the hello, the report of a burn, or a request for contact. */
    public record Acknowledged(boolean asksForSummary) implements Command {}

    /** The leader confirms the contact that the agent asked for at that time. */
    public record ContactConfirmed(GroupEpoch groupEpoch, long sentNanos) implements Command {}

    /** The operator answers questions about the application's exit on this stream. */
    public record ExitAnswersOffered(boolean podMayFinish) implements Command {}

    /** The answer to the question with that number. */
    public record ExitAnswered(long number, boolean planned) implements Command {}

    /** Decodes a message; returns empty if it is malformed. */
    public static Optional<Command> decode(OperatorMessage wire) {
        try {
            return Optional.of(
                    switch (wire.getBodyCase()) {
                        case ROSTER ->
                            new RosterPushed(RosterCodec.decode(wire.getRoster()), PodCodec.decode(wire.getRoster()));
                        case ROSTER_DIFF ->
                            new RosterChanged(
                                    RosterDiff.decode(wire.getRosterDiff()),
                                    PodCodec.decode(wire.getRosterDiff().getChanged()));
                        case GROUP_REMOVED ->
                            new MemberInput(new Input.GroupRemoved(
                                    FieldValidator.text(
                                            "group", wire.getGroupRemoved().getGroup(), GroupEpoch.MAX_NAME_LENGTH),
                                    reason(wire.getGroupRemoved().getReason())));
                        case FACT -> facts(wire.getFact());
                        case REFUSAL ->
                            new Refused(
                                    FieldValidator.text(
                                            "reason", wire.getRefusal().getReason(), FieldValidator.MAX_TEXT_LENGTH),
                                    FieldValidator.text(
                                            "leader",
                                            wire.getRefusal().getLeaderAddress(),
                                            FieldValidator.MAX_ADDRESS_LENGTH),
                                    FieldValidator.inRange(
                                            "retry",
                                            wire.getRefusal().getRetryAfterMilliseconds(),
                                            0,
                                            MAX_RETRY_MILLISECONDS));
                        case RESTART -> new RestartOrdered(PodCodec.decode(wire.getRestart()));
                        case CASES -> watching(wire.getCases());
                        case BARRIER -> atBarrier(wire.getBarrier());
                        case ADVICE -> advised(wire.getAdvice());
                        case READINESS -> readiness(wire.getReadiness());
                        case ACK -> new Acknowledged(wire.getAck().getAsksForSummary());
                        case CONTACT ->
                            new ContactConfirmed(
                                    GroupCodec.decode(wire.getContact().getGroupEpoch()),
                                    wire.getContact().getSentNanos());
                        case EXIT_ANSWER_OFFER ->
                            new ExitAnswersOffered(wire.getExitAnswerOffer().getPodMayFinish());
                        case EXIT_ANSWER ->
                            new ExitAnswered(
                                    wire.getExitAnswer().getNumber(),
                                    wire.getExitAnswer().getPlanned());
                        case BODY_NOT_SET -> throw FieldValidator.unknown("body");
                    });
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static RemovalReason reason(GroupRemoved.Reason wire) {
        return switch (wire) {
            case NOT_SELECTED -> RemovalReason.NOT_SELECTED;
            case GROUP_DELETED -> RemovalReason.GROUP_DELETED;
            case REASON_UNSPECIFIED, UNRECOGNIZED -> RemovalReason.UNKNOWN;
        };
    }

    private static AtBarrier atBarrier(BarrierStatus wire) {
        FieldValidator.text("group", wire.getGroup(), GroupEpoch.MAX_NAME_LENGTH);
        FieldValidator.counter("ended_epoch", wire.getEndedEpoch());
        return new AtBarrier(wire.toBuilder()
                .setWaitingFor(FieldValidator.text("waiting_for", wire.getWaitingFor(), MAX_WAIT_REASON_LENGTH))
                .build());
    }

    private static Advised advised(RunAdvice wire) {
        FieldValidator.inRange("unheard_exit_code", wire.getUnheardExitCode(), 0, 255);
        FieldValidator.inRange("unheard_seconds", wire.getUnheardSeconds(), 0, Integer.MAX_VALUE);
        FieldValidator.inRange("exit_code", wire.getExitCode(), wire.getAction() == RunAdvice.Action.EXIT ? 1 : 0, 255);
        FieldValidator.counter("exit_epoch", wire.getExitEpoch());
        if (wire.hasRanks()) {
            GroupCodec.decode(wire.getRanks().getGroupEpoch());
            FieldValidator.count("ranks", wire.getRanks().getMembersCount(), Roster.MAX_MEMBERS);
            wire.getRanks().getMembersList().forEach(RosterCodec::decode);
        }
        return new Advised(wire.toBuilder()
                .setReason(FieldValidator.text("reason", wire.getReason(), MAX_WAIT_REASON_LENGTH))
                .build());
    }

    private static ReadinessSet readiness(ReadinessRule wire) {
        FieldValidator.text("group", wire.getGroup(), GroupEpoch.MAX_NAME_LENGTH);
        FieldValidator.inRange("full_size", wire.getFullSize(), 0, Roster.MAX_MEMBERS);
        FieldValidator.inRange("stale_seconds", wire.getServerProbe().getStaleSeconds(), 0, 3_600);
        return new ReadinessSet(wire);
    }

    private static WatchCases watching(CaseWatch wire) {
        FieldValidator.count("subjects", wire.getSubjectsCount(), MAX_SUBJECTS);
        return new WatchCases(wire.getSubjectsList().stream()
                .map(s -> new CaseSubject(
                        FieldValidator.member(s.getMember()),
                        PeerAddress.text(
                                FieldValidator.text("address", s.getAddress(), FieldValidator.MAX_ADDRESS_LENGTH),
                                s.getTls())))
                .toList());
    }

    private static FactsReported facts(ReportedFact wire) {
        Fact fact = switch (wire.getKind()) {
            case POD_LEFT -> wire.getEndsEpoch() ? Fact.POD_DEPARTED : Fact.POD_LEFT;
            case POD_GONE -> Fact.POD_GONE;
            case POD_FAILED -> Fact.POD_FAILED;
            case CONTAINER_RESTARTED -> Fact.CONTAINER_RESTARTED;
            case NODE_GONE -> Fact.NODE_GONE;
            case KIND_UNSPECIFIED, UNRECOGNIZED -> throw FieldValidator.unknown("fact");
        };
        GroupEpoch groupEpoch = GroupCodec.decode(wire.getGroupEpoch());
        String detail = FieldValidator.text("detail", wire.getDetail(), FieldValidator.MAX_TEXT_LENGTH);
        FieldValidator.inRange("other members", wire.getOtherMembersCount(), 0, Roster.MAX_MEMBERS);
        return new FactsReported(Stream.concat(Stream.of(wire.getMember()), wire.getOtherMembersList().stream())
                .map(member -> new Input.FactReported(groupEpoch, FieldValidator.member(member), fact, detail))
                .toList());
    }
}
