package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Members 0 and 2 share a node, so member 1 is the only observer and the only subject of each. */
class LoneObserverTest {
    private final VirtualGroup group = new VirtualGroup(3, 2, 5).formed();

    @Test
    void shortOutageOfTheHelpersPathBesideABrokenLinkCausesNoBurn() {
        breakLink();
        for (int delay = 0; delay < 10; delay++) {
            group.cut(Set.of(m(0)));
            group.run(400);
            breakLink();
        }
        assertThat(group.burns(2)).isEmpty();
    }

    @Test
    void memberThatIsCutOffBesideABrokenLinkIsStillDeclaredFailed() {
        breakLink();
        group.cut(Set.of(m(0)));
        group.run(2_200);
        assertThat(group.burns(1)).hasSize(1);
    }

    private void breakLink() {
        Set<MemberId> ends = Set.of(m(0), m(1));
        group.lose((from, to) -> ends.contains(from) && ends.contains(to));
        group.run(3_070);
    }
}
