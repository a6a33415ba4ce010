package dev.fusebox.operator.ingest;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.SupervisorReports;
import dev.fusebox.proto.v1.WorkCount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Validates every message before it changes any state: lengths, ranges, known values, and no characters that could
 * forge a log line or control a terminal. Values that are copied into a status have the CRD's bounds, because the API
 * server would refuse the whole status. Pure.
 */
public final class MessageCheck {
    private static final int MAX_ID = 63;
    private static final int MAX_GROUP = 317;
    private static final int MAX_GROUPS = 64;
    private static final int MAX_OBSERVERS = 1_000;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_LEVEL_MILLI = 300_000;
    private static final long MAX_JSON_INTEGER = (1L << 53) - 1;
    private static final int MAX_HUNG_MEMBERS = 8;
    private static final int MAX_RANKS_OF_POD = 32;
    private static final int MAX_RANKS_OF_JOB = 16_384;
    private static final int MAX_LINKS = 64;
    private static final int MAX_DEVICE = 64;
    private static final int MAX_SUPERVISORS = 16;
    private static final int MAX_IGNORED_OPTIONS = 500;
    private static final int MAX_LAST_ANSWERS = 64;
    private static final int MAX_HARD_LEASE_MILLISECONDS = 3_600_000;
    private static final int MAX_GRACE_MILLISECONDS = 86_400_000;
    private static final int MAX_EXIT_CODE = 255;
    private static final int MAX_ERROR_LINES = 1_024;
    private static final int MAX_HUNG_PROCESSES = 16;
    private static final int MAX_PROGRESS_BYTES = 16 * 1024;

    /** Control characters, those that change the direction of text, and ends of lines. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Fields with this name hold free text from applications. All other strings are ids, names or addresses. */
    private static final String TEXT = "detail";

    private MessageCheck() {}

    /** Returns the validation error; empty if the message is valid. */
    public static Optional<String> fault(AgentMessage message) {
        // After a lost zone most messages are probe results, and reflection costs more than all else that they need.
        return range(message)
                .or(() -> message.hasProbed()
                        ? unprintable("subject", message.getProbed().getSubject())
                        : unprintable(message));
    }

    /** Returns a copy in which each unprintable character of free text is replaced by a space. */
    static AgentMessage printable(AgentMessage message) {
        AgentMessage.Builder printable = message.toBuilder();
        switch (message.getBodyCase()) {
            case HELLO -> printable.getHelloBuilder().getGroupsBuilderList().forEach(MessageCheck::clean);
            case GROUP -> clean(printable.getGroupBuilder());
            case ORDER_RESULT ->
                printable
                        .getOrderResultBuilder()
                        .setDetail(clean(message.getOrderResult().getDetail()));
            case MEMBER, EVIDENCE, IDLE, PROBED, EXIT_QUESTION, BODY_NOT_SET -> {
                return message;
            }
        }
        return printable.build();
    }

    private static void clean(GroupReport.Builder report) {
        if (report.hasCause()) {
            report.getCauseBuilder().setDetail(clean(report.getCause().getDetail()));
        }
    }

    private static String clean(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(" ");
    }

    /** Checks all strings except free text for unprintable characters, recursively. */
    private static Optional<String> unprintable(Message message) {
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            Optional<String> fault = unprintable(field.getKey().getName(), field.getValue());
            if (fault.isPresent()) {
                return fault;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> unprintable(String field, Object value) {
        return switch (value) {
            case Message inner -> unprintable(inner);
            case List<?> values ->
                values.stream().flatMap(one -> unprintable(field, one).stream()).findFirst();
            case String id
            when !field.equals(TEXT) && !isPrintable(id) -> Optional.of(field + " must not contain control characters");
            default -> Optional.empty();
        };
    }

    /** Spares ASCII the pattern, which looks up the category of each character four times. */
    private static boolean isPrintable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return !UNPRINTABLE.matcher(text).find();
            }
        }
        return true;
    }

    private static Optional<String> range(AgentMessage message) {
        return switch (message.getBodyCase()) {
            case HELLO -> hello(message.getHello());
            case GROUP -> group(message.getGroup());
            case MEMBER -> member(message.getMember());
            case EVIDENCE -> evidence(message.getEvidence());
            case IDLE ->
                message.getIdle().getProgressList().stream()
                        .flatMap(report -> progress(report).stream())
                        .findFirst()
                        .or(() -> refusedGroups(message.getIdle().getRefusedGroupsList()))
                        .or(() -> supervisors(message.getIdle().getSupervisors()))
                        .or(() -> contacts(message.getIdle()))
                        .or(() -> pace(message.getIdle().getPace()))
                        .or(() -> message.getIdle().hasFailure()
                                ? failure(message.getIdle().getFailure())
                                : Optional.empty());
            case PROBED -> id(message.getProbed().getSubject(), "probed.subject");
            case ORDER_RESULT -> id(message.getOrderResult().getId(), "order_result.id");
            case EXIT_QUESTION -> Optional.empty();
            case BODY_NOT_SET -> Optional.of("the message is empty");
        };
    }

    private static Optional<String> hello(AgentHello hello) {
        if (hello.getGroupsCount() > MAX_GROUPS) {
            return Optional.of("groups must have at most " + MAX_GROUPS + " entries");
        }
        if (!within(hello.getPeerPort(), 0, MAX_PORT)) {
            return Optional.of("peer_port must be 0 to " + MAX_PORT);
        }
        Optional<String> fault = id(hello.getMember(), "member").or(() -> supervisors(hello.getSupervisors()));
        for (GroupReport report : hello.getGroupsList()) {
            fault = fault.or(() -> group(report));
        }
        return fault;
    }

    private static Optional<String> contacts(IdleSummary idle) {
        boolean inRange = idle.getContactRequestsCount() <= MAX_GROUPS
                && idle.getLastAnswersCount() <= MAX_LAST_ANSWERS
                && idle.getContactRequestsList().stream()
                        .allMatch(one -> within(one.getHeldMilliseconds(), 0, MAX_HARD_LEASE_MILLISECONDS))
                && idle.getLastAnswersList().stream()
                        .allMatch(one -> one.getAgeMilliseconds() >= 0
                                && one.getRequest().getWitnesses() > 0
                                && within(one.getRequest().getHeldMilliseconds(), 0, MAX_HARD_LEASE_MILLISECONDS));
        return inRange ? Optional.empty() : Optional.of("contact_requests or last_answers is out of range");
    }

    private static Optional<String> supervisors(SupervisorReports supervisors) {
        boolean inRange = supervisors.getReportsCount() <= MAX_SUPERVISORS
                && supervisors.getReportsList().stream()
                        .allMatch(report -> report.getGroup().length() <= MAX_GROUP
                                && report.getOptions().getIgnored().length() <= MAX_IGNORED_OPTIONS
                                && within(report.getOptions().getSaveWithinMilliseconds(), 0, MAX_GRACE_MILLISECONDS)
                                && within(report.getGraceMilliseconds(), 0, MAX_GRACE_MILLISECONDS)
                                && within(report.getFenceMilliseconds(), 0, 2L * MAX_GRACE_MILLISECONDS));
        return inRange ? Optional.empty() : Optional.of("a field of supervisors is out of range");
    }

    private static Optional<String> pace(PaceReport pace) {
        List<Link> links = pace.getLinks().getLinksList();
        boolean inRange = isCount(pace.getSteps())
                && pace.getRanksCount() <= MAX_RANKS_OF_POD
                && pace.getRanksList().stream()
                        .allMatch(rank -> within(rank.getRank(), 0, MAX_RANKS_OF_JOB - 1)
                                && isCount(rank.getCollectives())
                                && LongStream.of(
                                                rank.getSamples(),
                                                rank.getSamplesOutside(),
                                                rank.getSamplesInBackward())
                                        .allMatch(samples -> within(samples, 0, MAX_JSON_INTEGER)))
                && links.size() <= MAX_LINKS
                && links.stream()
                        .allMatch(link -> link.getModel().length() <= MAX_DEVICE
                                && link.getName().length() <= MAX_DEVICE);
        return inRange ? Optional.empty() : Optional.of("a field of pace is out of range");
    }

    private static boolean isCount(WorkCount count) {
        return within(count.getTotal(), 0, MAX_JSON_INTEGER)
                && within(count.getAtMilliseconds(), -MAX_JSON_INTEGER, MAX_JSON_INTEGER);
    }

    private static Optional<String> refusedGroups(List<String> groups) {
        return groups.size() > MAX_GROUPS || groups.stream().anyMatch(group -> group.length() > MAX_GROUP)
                ? Optional.of("refused_groups has too many names, or one that is too long")
                : Optional.empty();
    }

    private static Optional<String> group(GroupReport report) {
        boolean unknown = report.getFuse() == FuseState.FUSE_UNSPECIFIED || report.getFuse() == FuseState.UNRECOGNIZED;
        return epoch(report.getGroupEpoch())
                .or(() -> unknown ? Optional.of("the fuse's state is unknown or missing") : Optional.empty())
                .or(() -> report.getCause().getSubjectsList().stream()
                        .flatMap(subject -> id(subject, "cause.subjects").stream())
                        .findFirst());
    }

    private static Optional<String> member(MemberReport report) {
        boolean unknown = report.getState() == MemberReport.State.STATE_UNSPECIFIED
                || report.getState() == MemberReport.State.UNRECOGNIZED;
        boolean inRange = within(report.getVotes(), 0, MAX_OBSERVERS)
                && within(report.getObservers(), 0, MAX_OBSERVERS)
                && within(report.getLevelMilli(), 0, MAX_LEVEL_MILLI);
        return epoch(report.getGroupEpoch())
                .or(() -> inRange ? Optional.empty() : Optional.of("votes, observers or level_milli is out of range"))
                .or(() -> id(report.getSubject(), "subject"))
                .or(() -> unknown ? Optional.of("the member's state is unknown or missing") : Optional.empty())
                .or(() -> report.getBlindObserversCount() > MAX_OBSERVERS
                        ? Optional.of("blind_observers must have at most " + MAX_OBSERVERS + " entries")
                        : Optional.empty());
    }

    private static Optional<String> progress(ProgressReport report) {
        boolean inRange = report.getStep() >= 0
                && report.getStep() <= MAX_JSON_INTEGER
                && report.getHangMilliseconds() >= 0
                && report.getHungMembersCount() <= MAX_HUNG_MEMBERS
                && report.getHungProcessesCount() <= MAX_HUNG_PROCESSES
                && report.getHungProcessesList().stream().allMatch(p -> p.getRank() >= 0 && p.getPid() >= 0)
                && report.getSerializedSize() <= MAX_PROGRESS_BYTES;
        return inRange ? epoch(report.getGroupEpoch()) : Optional.of("a field of progress is out of range");
    }

    private static Optional<String> failure(CommandFailure failure) {
        CommandError error = failure.getError();
        boolean inRange = failure.getAgeMilliseconds() >= 0
                && failure.getTraits().getPeerAddress().length() <= ErrorLines.MAX_ADDRESS_LENGTH
                && failure.getDecisiveLine().length() <= MAX_ERROR_LINES
                && within(error.getExitCode(), 0, MAX_EXIT_CODE)
                && within(error.getStep(), 0, MAX_JSON_INTEGER)
                && String.join("\n", error.getLinesList()).length() <= MAX_ERROR_LINES;
        return inRange ? epoch(failure.getGroupEpoch()) : Optional.of("a field of failure is out of range");
    }

    private static Optional<String> evidence(Evidence evidence) {
        boolean empty = evidence.getStatementCase() == Evidence.StatementCase.STATEMENT_NOT_SET;
        return epoch(evidence.getGroupEpoch())
                .or(() -> id(evidence.getObserver(), "evidence.observer"))
                .or(() -> id(evidence.getSubject(), "evidence.subject"))
                .or(() -> empty ? Optional.of("evidence has no statement") : Optional.empty());
    }

    private static Optional<String> epoch(GroupEpoch groupEpoch) {
        int length = groupEpoch.getGroup().length();
        return !within(length, 1, MAX_GROUP) || !within(groupEpoch.getEpoch(), 1, MAX_JSON_INTEGER)
                ? Optional.of("a group's name or epoch is missing or out of range")
                : Optional.empty();
    }

    private static Optional<String> id(String id, String field) {
        return id.isEmpty() || id.length() > MAX_ID
                ? Optional.of(field + " must have 1 to " + MAX_ID + " characters")
                : Optional.empty();
    }

    private static boolean within(long value, long min, long max) {
        return value >= min && value <= max;
    }
}
