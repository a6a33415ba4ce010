package dev.fusebox.agent.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk writes when the test says so. */
class GroupStatusFilesTest {
    private static final MemberId SELF = new MemberId("m0");

    @TempDir
    private Path folder;

    private final Map<String, GroupView> groups = new HashMap<>();
    private final List<String> viewed = new ArrayList<>();
    private final Deque<Runnable> disk = new ArrayDeque<>();

    private GroupStatusFiles files() {
        return new GroupStatusFiles(
                folder,
                SELF,
                group -> {
                    viewed.add(group);
                    return Optional.ofNullable(groups.get(group));
                },
                Runnable::run,
                disk::add);
    }

    private Notice become(String group, long epoch, FuseState fuse) {
        GroupEpoch groupEpoch = new GroupEpoch(group, epoch);
        RosterMember self = new RosterMember(SELF, "trainer-0", "10.0.0.1:7946", "node1", "", 1);
        MemberView member = new MemberView(self, MemberState.HEALTHY, Optional.empty(), 0, 0, 5, false, List.of());
        groups.put(group, new GroupView(groupEpoch, 1, fuse, Optional.empty(), List.of(member)));
        return new Notice.RosterAcknowledged(groupEpoch, 1);
    }

    private void write() {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Test
    void groupStatusIsWrittenAsEpochFuseAndMembersFilesInTheGroupsFolder() throws IOException {
        files().onNotice(become("team/trainer", 4, FuseState.INTACT), 0);
        write();

        assertThat(read("trainer/epoch")).isEqualTo("4\n");
        assertThat(read("trainer/fuse")).isEqualTo("Intact\n");
        assertThat(read("trainer/members.json"))
                .startsWith("{\"group\":\"team/trainer\"")
                .endsWith("}\n");
        try (var all = Files.list(folder.resolve("trainer"))) {
            assertThat(all).hasSize(3);
        }
    }

    @Test
    void statusFileUpdatesAreCoalescedToTheLatestWhileTheDiskIsBusy() throws IOException {
        GroupStatusFiles files = files();
        for (int i = 0; i < 10_000; i++) {
            files.onNotice(become("team/trainer", 4, FuseState.INTACT), 0);
        }
        files.onNotice(become("team/trainer", 4, FuseState.BURNT), 0);
        assertThat(disk).hasSize(1);
        write();

        assertThat(read("trainer/fuse")).isEqualTo("Burnt\n");
        assertThat(viewed).hasSize(2);
    }

    @Test
    void statusFilesOfSeveralGroupsAreWrittenInTurn() throws IOException {
        GroupStatusFiles files = files();
        files.onNotice(become("team/a", 1, FuseState.FORMING), 0);
        files.onNotice(become("team/b", 1, FuseState.INTACT), 0);
        files.onNotice(become("team/a", 1, FuseState.INTACT), 0);
        write();

        assertThat(viewed).containsExactly("team/a", "team/b", "team/a");
        assertThat(read("a/fuse") + read("b/fuse")).isEqualTo("Intact\nIntact\n");
    }

    @Test
    void removedGroupDoesNotBlockTheStatusFilesOfTheNextGroup() throws IOException {
        GroupStatusFiles files = files();
        files.onNotice(become("team/a", 1, FuseState.INTACT), 0);
        files.onNotice(become("team/gone", 1, FuseState.INTACT), 0);
        files.onNotice(become("team/b", 1, FuseState.INTACT), 0);
        groups.remove("team/gone");
        write();

        assertThat(read("b/fuse")).isEqualTo("Intact\n");
    }

    @Test
    void unwritableStatusFolderOfOneGroupDoesNotBlockOtherGroups() throws IOException {
        Files.writeString(folder.resolve("a"), "in the way");
        GroupStatusFiles files = files();
        files.onNotice(become("team/a", 1, FuseState.INTACT), 0);
        files.onNotice(become("team/b", 1, FuseState.INTACT), 0);
        write();

        assertThat(read("b/fuse")).isEqualTo("Intact\n");
    }

    @Test
    void groupNameIsEscapedSoItCannotLeaveTheStatusFolder() {
        assertThat(GroupStatusFiles.folderName("team/..")).isEqualTo("%2E.");
        assertThat(GroupStatusFiles.folderName("plain")).isEqualTo("plain");
        assertThat(GroupStatusFiles.folderName("team/a b")).isEqualTo("a+b");
    }

    @Test
    void removalFromAGroupIsWrittenToTheStatusFilesUnlessThePodTerminates() throws IOException {
        GroupStatusFiles files = files();
        Notice intact = become("team/a", 1, FuseState.INTACT);
        files.onNotice(intact, 0);
        groups.clear();
        files.onNotice(new Notice.RemovedFromGroup(intact.groupEpoch(), RemovalReason.POD_ENDING), 0);
        write();
        assertThat(read("a/fuse")).isEqualTo("Intact\n");

        files.onNotice(new Notice.RemovedFromGroup(intact.groupEpoch(), RemovalReason.POD_DELETED), 0);
        write();
        assertThat(read("a/fuse")).isEqualTo("Removed\n");
        assertThat(read("a/members.json")).contains("\"reason\":\"PodDeleted\"", "\"members\":[]");
    }
}
