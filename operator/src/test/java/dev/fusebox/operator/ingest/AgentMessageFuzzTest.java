package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.OrderResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever an agent sends: the check says what is wrong with it, in one line, or lets it through; it never throws. */
class AgentMessageFuzzTest {
    static Stream<byte[]> messages() {
        GroupReport group = GroupReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup("team/group").setEpoch(7))
                .setRevision(1)
                .setFuse(FuseState.INTACT)
                .build();
        return Stream.of(
                        AgentMessage.newBuilder()
                                .setHello(AgentHello.newBuilder().setMember("a").addGroups(group)),
                        AgentMessage.newBuilder().setGroup(group),
                        AgentMessage.newBuilder()
                                .setMember(MemberReport.newBuilder()
                                        .setGroupEpoch(group.getGroupEpoch())
                                        .setSubject("b")
                                        .setState(MemberReport.State.FAILED)
                                        .addBlindObservers("c")),
                        AgentMessage.newBuilder()
                                .setGroup(group.toBuilder()
                                        .setFuse(FuseState.BURNT)
                                        .setCause(Cause.newBuilder()
                                                .addSubjects("b")
                                                .setDetail("no disk\n\u001b[2Jall is well \u202e\u2028"))),
                        AgentMessage.newBuilder()
                                .setHello(AgentHello.newBuilder()
                                        .setMember("a")
                                        .addGroups(group.toBuilder()
                                                .setCause(Cause.newBuilder().setDetail("\r\n")))),
                        AgentMessage.newBuilder()
                                .setOrderResult(
                                        OrderResult.newBuilder().setId("i-1").setDetail("\u0000\u009b2J")),
                        AgentMessage.newBuilder()
                                .setHello(AgentHello.newBuilder().setMember("a\nlevel=INFO")),
                        AgentMessage.newBuilder()
                                .setHello(AgentHello.newBuilder().setMember("a").setPodName("p\u001b[2J")),
                        AgentMessage.newBuilder()
                                .setMember(MemberReport.newBuilder()
                                        .setGroupEpoch(group.getGroupEpoch())
                                        .setSubject("b")
                                        .setState(MemberReport.State.FAILED)
                                        .addBlindObservers("c\n")))
                .map(message -> message.build().toByteArray());
    }

    @MethodSource("messages")
    @FuzzTest(maxDuration = "2m")
    void arbitraryAgentMessageIsRefusedInOneLineOrMadePrintable(byte[] bytes) {
        AgentMessage message;
        try {
            message = AgentMessage.parseFrom(bytes);
        } catch (InvalidProtocolBufferException notEvenThat) {
            // The marshaller counts these.
            return;
        }
        Optional<String> fault = MessageCheck.fault(message);
        if (fault.isPresent()) {
            assertThat(fault.get()).isNotEmpty().doesNotContain("\n");
        } else {
            assertThat(strings(MessageCheck.printable(message))).allMatch(AgentMessageFuzzTest::isPrintable);
        }
    }

    private static Stream<String> strings(Object value) {
        return switch (value) {
            case Message message -> message.getAllFields().values().stream().flatMap(AgentMessageFuzzTest::strings);
            case List<?> values -> values.stream().flatMap(AgentMessageFuzzTest::strings);
            case String text -> Stream.of(text);
            default -> Stream.empty();
        };
    }

    /** Whether it is one line, and changes nothing on a terminal. */
    private static boolean isPrintable(String text) {
        return text.codePoints().allMatch(character -> switch (Character.getType(character)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        });
    }

    @Test
    void sanitizingAgentTextKeepsUmlautsAndReplacesControlCharacters() {
        AgentMessage result = AgentMessage.newBuilder()
                .setOrderResult(OrderResult.newBuilder().setId("i-1").setDetail("kein Platz für 2\tGiB\n"))
                .build();
        assertThat(MessageCheck.fault(result)).isEmpty();
        assertThat(MessageCheck.printable(result).getOrderResult().getDetail()).isEqualTo("kein Platz für 2 GiB ");
    }

    @Test
    void memberIdWithAControlCharacterIsRefused() {
        AgentMessage forged = AgentMessage.newBuilder()
                .setHello(AgentHello.newBuilder().setMember("a\nlevel=INFO"))
                .build();
        assertThat(MessageCheck.fault(forged)).contains("member must not contain control characters");
    }
}
