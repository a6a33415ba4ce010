package dev.fusebox.agent.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TlsPinningTest {
    /** Members a, b, ... at these addresses. */
    private static Roster roster(long revision, String... addresses) {
        List<RosterMember> members = Stream.iterate(0, i -> i < addresses.length, i -> i + 1)
                .map(i -> new RosterMember(
                        new MemberId("" + (char) ('a' + i)), "pod-" + i, addresses[i], "n" + i, "", 1, 7))
                .toList();
        return new Roster(new GroupEpoch("g", 1), revision, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false, 3);
    }

    private static List<String> addresses(Roster roster) {
        return roster.members().stream().map(RosterMember::address).toList();
    }

    @Test
    void memberThatHadTlsKeepsItWhenANewRosterListsItInPlainText() {
        Roster before = roster(1, "tls:10.0.0.1:7946", "10.0.0.2:7946");
        Roster fresh = roster(2, "10.0.0.9:7946", "10.0.0.2:7946", "10.0.0.3:7946");
        Roster kept = TlsPinning.pin(fresh, List.of(before));
        assertThat(addresses(kept)).containsExactly("tls:10.0.0.9:7946", "10.0.0.2:7946", "10.0.0.3:7946");
        assertThat(kept.revision()).isEqualTo(2);
        assertThat(kept.ringSeed()).isEqualTo(3);
        assertThat(kept.members()).extracting(RosterMember::rankOrder).containsOnly(7L);
    }

    @Test
    void tlsPinningLeavesARosterUnchangedIfNoMemberLosesTls() {
        Roster before = roster(1, "10.0.0.1:7946", "tls:10.0.0.2:7946");
        Roster fresh = roster(2, "tls:10.0.0.1:7946", "tls:10.0.0.2:7946");
        assertThat(TlsPinning.pin(fresh, List.of(before))).isSameAs(fresh);
        assertThat(TlsPinning.pin(fresh, List.of())).isSameAs(fresh);
    }
}
