package dev.fusebox.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any content of the state file, even with a correct checksum, yields a usable state or no state. */
class StateFuzzTest {
    private static final MemberId SELF = new MemberId("a");
    private static final Logger LOG = Logger.getLogger(StateFile.class.getName());

    @TempDir
    private Path folder;

    @BeforeEach
    void aBrokenFileIsNoNewsHere() {
        LOG.setLevel(Level.OFF);
    }

    @AfterEach
    void toOthersItIs() {
        LOG.setLevel(null);
    }

    static Stream<byte[]> contents() throws IOException {
        GroupEpoch group = new GroupEpoch("team/group", 7);
        Roster roster =
                new Roster(group, 2, List.of(member("a"), member("b")), DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
        BurnCause cause = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(SELF), SELF, "out of memory");
        return Stream.of(
                StateCodec.encode(PersistedState.NONE),
                StateCodec.encode(new PersistedState(-1, 0, new PersistedEpochs(List.of(), List.of()))),
                StateCodec.encode(new PersistedState(Long.MAX_VALUE, -1, new PersistedEpochs(List.of(), List.of()))),
                StateCodec.encode(new PersistedState(
                        3,
                        1,
                        new PersistedEpochs(
                                List.of(new PersistedEpochs.PersistedEpoch(roster, FuseState.INTACT, Optional.empty())),
                                List.of()))),
                StateCodec.encode(new PersistedState(
                        4,
                        1,
                        new PersistedEpochs(
                                List.of(new PersistedEpochs.PersistedEpoch(
                                        roster, FuseState.BURNT, Optional.of(cause))),
                                List.of(group)))));
    }

    private static RosterMember member(String id) {
        return new RosterMember(new MemberId(id), "pod-" + id, "10.0.0.1:7946", "node-" + id, "", 1);
    }

    @MethodSource("contents")
    @FuzzTest(maxDuration = "2m")
    void memberStartsFromAStateFileOfArbitraryBytes(byte[] bytes) throws IOException {
        startWith(bytes);
    }

    @MethodSource("contents")
    @FuzzTest(maxDuration = "2m")
    void memberStartsFromAnArbitraryStateFileWithAValidChecksum(byte[] content) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(content);
        startWith(ByteBuffer.allocate(16 + content.length)
                .putInt(0x46425853)
                .putInt(1)
                .putInt(content.length)
                .putInt((int) crc.getValue())
                .put(content)
                .array());
    }

    /** Starts an agent with this file, and saves the resulting state. */
    private void startWith(byte[] file) throws IOException {
        Files.write(folder.resolve("state"), file);
        PersistedState kept = new StateFile(folder).read();
        Member member = new Member(MemberAuthenticator.insecure(SELF), kept, new Random(1), 0);
        member.start();
        member.handle(new Input.TimerFired(), 1_000_000_000L);
        assertThat(StateCodec.decode(StateCodec.encode(kept))).isEqualTo(kept);
    }
}
