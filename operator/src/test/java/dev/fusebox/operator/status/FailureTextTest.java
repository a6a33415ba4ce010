package dev.fusebox.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.incident.FailureKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CRASHED     | a         | n   | a crashed on n
            KILLED      | a b       | n m | a and b were killed on n and m
            CUT_OFF     | a b       | n   | a and b on n were cut off from the network
            SILENT      | a         | ''  | a was cut off from the network, or its host went down
            SILENT      | a b c     | ''  | a, b and c were cut off from the network, or their hosts went down
            FROZEN      | a b c d e | ''  | a, b and 3 more froze
            LINK_BROKEN | a b       | ''  | a and b lost the link between them
            LEFT        | a         | ''  | a left the group
            HUNG        | ''        | ''  | The application hung
            UNCLEAR     | a         | ''  | a seems to have failed
            UNCLEAR     | ''        | ''  | The fuse burnt for an unclear reason
            """)
    void clauseNamesThePodsHowTheyFailedAndWhere(FailureKind how, String pods, String nodes, String clause) {
        assertThat(FailureText.of(how, words(pods), words(nodes))).isEqualTo(clause);
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }
}
