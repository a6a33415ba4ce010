package dev.fusebox.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.TextFormat;
import dev.fusebox.agent.Recording;
import dev.fusebox.proto.v1.OperatorMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an operator of 0.6.0 has sent to its agents. It may lead again after a rollback. */
class ReleasedCommandsTest {
    static List<String> recorded() throws IOException {
        return Files.readAllLines(Recording.MESSAGES.resolve("operator"));
    }

    @ParameterizedTest(name = "line {index}")
    @MethodSource("recorded")
    void operatorMessageOfTheLastReleaseKeepsItsMeaningAndIsDecoded(String line) throws IOException {
        String[] bytesAndText = line.split(" ", 2);
        byte[] sent = HexFormat.of().parseHex(bytesAndText[0]);
        OperatorMessage.Builder meant = OperatorMessage.newBuilder();
        // A field that this release no longer reads is left out on both sides.
        TextFormat.Parser.newBuilder().setAllowUnknownFields(true).build().merge(bytesAndText[1], meant);

        assertThat(DiscardUnknownFieldsParser.wrap(OperatorMessage.parser()).parseFrom(sent))
                .isEqualTo(meant.build());
        assertThat(OperatorCodec.decode(OperatorMessage.parseFrom(sent))).isPresent();
    }
}
