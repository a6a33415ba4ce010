package dev.fusebox.operator.ingest;

import com.google.protobuf.Message;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import java.util.List;

/** Recognises what only a newer operator understands. Correct agents send it after a rollback of the operator. Pure. */
final class NewerMessages {
    private NewerMessages() {}

    /** Returns whether the message's kind, or the state that it reports, is unknown to this version. */
    static boolean isUnsupported(AgentMessage message) {
        return switch (message.getBodyCase()) {
            case BODY_NOT_SET -> hasUnknownFields(message);
            case GROUP -> message.getGroup().getFuse() == FuseState.UNRECOGNIZED;
            case MEMBER -> message.getMember().getState() == MemberReport.State.UNRECOGNIZED;
            case EVIDENCE ->
                message.getEvidence().getStatementCase() == Evidence.StatementCase.STATEMENT_NOT_SET
                        && hasUnknownFields(message.getEvidence());
            case HELLO, IDLE, PROBED, ORDER_RESULT, EXIT_QUESTION -> false;
        };
    }

    /** Removes the groups in an unknown state from a hello, so that the agent can still attach. */
    static AgentMessage withoutUnsupportedGroups(AgentMessage message) {
        if (!message.hasHello()) {
            return message;
        }
        List<GroupReport> known = message.getHello().getGroupsList().stream()
                .filter(report -> report.getFuse() != FuseState.UNRECOGNIZED)
                .toList();
        return message.toBuilder()
                .setHello(message.getHello().toBuilder().clearGroups().addAllGroups(known))
                .build();
    }

    private static boolean hasUnknownFields(Message message) {
        return !message.getUnknownFields().asMap().isEmpty();
    }
}
