package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.time.Nanos;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ObserverViewTest {
    private final VirtualGroup group = new VirtualGroup(6, 6, 5).formed();

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "UNRESPONSIVE", "SILENT"})
    void burnTellsKillFreezeAndCutApartAndDatesTheLastHeartbeat(Contact.Link link) {
        long failedNanos = group.now();
        switch (link) {
            case REFUSED -> group.kill(3);
            case UNRESPONSIVE -> group.pause(3);
            default -> group.cut(Set.of(m(3)));
        }
        group.run(5_000);

        Contact contact = group.burns(0).getFirst().contact().orElseThrow();
        assertThat(contact.link()).isEqualTo(link);
        long lastHeardNanos = group.burntAtNanos(0) - contact.silentNanos();
        assertThat(Nanos.toMillis(failedNanos - lastHeardNanos)).isBetween(0L, 250L);
    }

    @Test
    void burnByAFailedApplicationHasNoContact() {
        group.give(3, new Input.ApplicationFailing("lifeline closed"));
        group.run(2_000);

        assertThat(group.burns(0).getFirst().contact()).isEmpty();
    }

    @Test
    void brokenLinkIsIndirectAndTheOthersStayDirect() {
        group.lose((from, to) -> (from.equals(m(0)) && to.equals(m(3))) || (from.equals(m(3)) && to.equals(m(0))));
        group.run(2_000);

        assertThat(view(group).subjects())
                .hasSize(5)
                .allSatisfy(subject -> assertThat(subject.contact().link())
                        .isEqualTo(
                                subject.view().member().id().equals(m(3))
                                        ? Contact.Link.INDIRECT
                                        : Contact.Link.DIRECT));
    }

    @Test
    void viewOfALargeGroupHasOnlyTheObservedMembers() {
        ObserverView view = view(new VirtualGroup(40, 40, 5).formed());

        assertThat(view.subjects()).hasSizeBetween(1, 16);
        assertThat(view.activity()).isEmpty();
    }

    private static ObserverView view(VirtualGroup of) {
        return of.node(0).member.observerViews(of.now()).getFirst();
    }
}
