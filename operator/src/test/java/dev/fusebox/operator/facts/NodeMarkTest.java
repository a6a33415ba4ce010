package dev.fusebox.operator.facts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMarkTest {
    /** How 0.1.0 and 0.2.0 read a mark: the group, an id, and a template, without which it is a cordon or a taint. */
    private static final String RELEASED_FORM = "([^/ ]+/[^/ ]+)/[^/ ]+( .+)?";

    @ParameterizedTest
    @CsvSource({
        "shop/cart/i-1,                          false, ''",
        "shop/cart/i-1.taint,                    true,  ''",
        "shop/cart/i-1 a.io/v1/FenceTemplate/f,  false, a.io/v1/FenceTemplate/f",
        "shop/cart/i-1 a.io/v1/XTemplate/f.taint, false, a.io/v1/XTemplate/f.taint"
    })
    void markIsReadAsWrittenAndEarlierReleasesFindItsGroupAndTemplate(String text, boolean taint, String template) {
        NodeMark mark = new NodeMark("shop/cart", "i-1", taint, template);
        assertThat(mark.text()).isEqualTo(text);
        assertThat(NodeMark.parse(text)).contains(mark);
        assertThat(text.replaceFirst(RELEASED_FORM, "$1$2")).isEqualTo(("shop/cart " + template).strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "i-1", "shop/cart", "shop/cart/i-1/more"})
    void textOfAnUnknownFormIsNoMark(String text) {
        assertThat(NodeMark.parse(text)).isEmpty();
    }
}
