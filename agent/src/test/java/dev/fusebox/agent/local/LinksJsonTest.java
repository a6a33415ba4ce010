package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.pace.PodPace;
import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import org.junit.jupiter.api.Test;

class LinksJsonTest {
    private final PodPace pace = new PodPace();

    @Test
    void podWithoutLinksDiffersFromOneThatHasNotReadThem() {
        assertThat(LinksJson.of(pace)).isEqualTo("{}");

        pace.onLinks(Links.getDefaultInstance(), 0);
        assertThat(LinksJson.of(pace)).isEqualTo("{\"links\":[]}");
    }

    @Test
    void eachValueIsNamedByItsUnit() {
        Link.Builder link = Link.newBuilder().setName("a").setModel("m").setValue(16);
        pace.onLinks(
                Links.newBuilder()
                        .addLinks(link.setKind(Link.Kind.PCIE_WIDTH).build())
                        .addLinks(link.setKind(Link.Kind.PORT_RATE).build())
                        .build(),
                0);

        assertThat(LinksJson.of(pace).replace('"', '\''))
                .isEqualTo("{'links':[{'name':'a','model':'m','lanes':16},"
                        + "{'name':'a','model':'m','megabitsPerSecond':16}]}");
    }
}
