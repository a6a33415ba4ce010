package dev.fusebox.operator.health.job.pace;

import static dev.fusebox.operator.health.job.pace.PacedJob.gpu;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkComparisonTest {
    private static Links links(Link... all) {
        return Links.newBuilder().addAllLinks(List.of(all)).build();
    }

    private static Link port(int megabits) {
        return Link.newBuilder()
                .setKind(Link.Kind.PORT_RATE)
                .setModel("15b3:1021")
                .setName("mlx5_0/1")
                .setValue(megabits)
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "16 16 8, 2",
        "16 8, ''",
        "8 8 8, ''",
        "16 8 8, ''",
        "16 16 8 8, ''",
        "16 16 16 8 4, 3 4",
        "16 16 0 8, 3",
        "16 0 8, ''"
    })
    void linkIsDegradedIfMostOfAtLeastThreePodsHaveAWiderOne(String widths, String degraded) {
        Map<String, Links> byPod = new HashMap<>();
        for (String width : widths.split(" ", -1)) {
            byPod.put(String.valueOf(byPod.size()), links(gpu("a", Integer.parseInt(width))));
        }

        assertThat(String.join(" ", LinkComparison.of(byPod).degraded().keySet()))
                .isEqualTo(degraded);
    }

    @Test
    void slowPortIsNamedWithItsRate() {
        LinkComparison found = LinkComparison.of(
                Map.of("a", links(port(400_000)), "b", links(port(2_500)), "c", links(port(400_000))));

        assertThat(found.degraded())
                .isEqualTo(Map.of("b", "Port mlx5_0/1 runs at 2.5 Gbit/s, where most pods have 400."));
        assertThat(found.sound()).containsExactlyInAnyOrder("a", "c");
    }

    @Test
    void narrowSlotThatEveryNodeHasIsSoundAtAnyAddress() {
        Links usual = links(gpu("a", 16), gpu("b", 8));

        assertThat(LinkComparison.of(Map.of("a", usual, "b", usual, "c", links(gpu("a", 8), gpu("b", 16))))
                        .sound())
                .hasSize(3);
    }

    @Test
    void podIsNotSoundIfOnePeerIsBetterOrItsPortIsDown() {
        Links usual = links(gpu("a", 16), port(100), port(100));
        Links narrow = links(gpu("a", 8), port(100), port(100));
        Links portDown = links(gpu("a", 16), port(100));
        LinkComparison found = LinkComparison.of(Map.of("a", usual, "b", narrow, "c", narrow, "d", portDown));

        assertThat(found.degraded()).isEmpty();
        assertThat(found.sound()).containsExactly("a");
    }

    @Test
    void podWithOtherDevicesIsNeitherDegradedNorSound() {
        Links usual = links(gpu("a", 16), gpu("b", 16));
        Links otherModel = links(gpu("a", 8).toBuilder().setModel("10de:20b0").build());
        LinkComparison found = LinkComparison.of(Map.of(
                "a", usual, "b", usual, "c", usual, "fewer", links(gpu("a", 8)), "other", otherModel, "none", links()));

        assertThat(found.degraded()).isEmpty();
        assertThat(found.sound()).containsExactlyInAnyOrder("a", "b", "c");
    }
}
