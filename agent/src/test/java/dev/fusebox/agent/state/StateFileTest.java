package dev.fusebox.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
    private static final MemberId A = new MemberId("a");
    private static final Roster ROSTER = new Roster(
            new GroupEpoch("g", 3),
            2,
            List.of(
                    new RosterMember(A, "pod-a", "10.0.0.1:7946", "n1", "z1", 1),
                    new RosterMember(new MemberId("b"), "", "10.0.0.2:7946", "", "", 2)),
            new DetectionSettings(DetectorKind.PHI_ACCRUAL, 1_000, 100, 9_000, 4, 0, 500, 20, true),
            Fate.NOTIFY,
            true,
            7);
    private static final PersistedState STATE = new PersistedState(
            5,
            8,
            new PersistedEpochs(
                    List.of(
                            new PersistedEpochs.PersistedEpoch(ROSTER, FuseState.INTACT, Optional.empty()),
                            new PersistedEpochs.PersistedEpoch(
                                    ROSTER,
                                    FuseState.BURNT,
                                    Optional.of(new BurnCause(
                                            BurnCause.Kind.VERDICT,
                                            Optional.of(VerdictKind.ISOLATED),
                                            List.of(A),
                                            A,
                                            "nobody answers",
                                            true,
                                            Trigger.NONE)))),
                    List.of(new GroupEpoch("g", 1), new GroupEpoch("g", 2))));

    @TempDir
    Path folder;

    private final List<String> log = new ArrayList<>();
    private final Logger logger = Logger.getLogger(StateFile.class.getName());
    private final Handler capture = new Handler() {
        @Override
        public void publish(LogRecord record) {
            log.add(record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listenToLog() {
        logger.setUseParentHandlers(false);
        logger.addHandler(capture);
    }

    @AfterEach
    void leaveLog() {
        logger.removeHandler(capture);
        logger.setUseParentHandlers(true);
    }

    @Test
    void stateFileIsReadBackAsWritten() {
        new StateFile(folder).write(STATE);

        assertThat(new StateFile(folder).read()).isEqualTo(STATE);
        assertThat(log).isEmpty();
    }

    @Test
    void stateFileKeepsOnlyTheLastWrittenState() {
        StateFile file = new StateFile(folder);
        file.write(STATE);
        file.write(PersistedState.NONE);

        assertThat(file.read()).isEqualTo(PersistedState.NONE);
        assertThat(folder.toFile().list()).containsExactly("state");
    }

    @Test
    void missingStateFileIsReadAsNoStateWithoutAWarning() {
        assertThat(new StateFile(folder).read()).isEqualTo(PersistedState.NONE);
        assertThat(log).isEmpty();
    }

    @Test
    void stateFileWithAnyCorruptByteIsIgnoredWithOneLogLine() throws IOException {
        new StateFile(folder).write(STATE);
        byte[] good = Files.readAllBytes(folder.resolve("state"));
        for (int broken = 0; broken < good.length; broken++) {
            byte[] bytes = good.clone();
            bytes[broken] ^= 0x10;
            Files.write(folder.resolve("state"), bytes);
            log.clear();

            assertThat(new StateFile(folder).read()).as("byte %d", broken).isEqualTo(PersistedState.NONE);
            assertThat(log).as("byte %d", broken).singleElement().asString().contains("ignoring the state file");
        }
    }

    @Test
    void truncatedStateFileIsReadAsNoState() throws IOException {
        new StateFile(folder).write(STATE);
        byte[] good = Files.readAllBytes(folder.resolve("state"));
        for (int length = 0; length < good.length; length++) {
            Files.write(folder.resolve("state"), java.util.Arrays.copyOf(good, length));

            assertThat(new StateFile(folder).read()).as("length %d", length).isEqualTo(PersistedState.NONE);
        }
    }

    @Test
    void missingStateFolderIsLoggedOnceAndReportedAsUnhealthy() {
        StateFile file = new StateFile(folder.resolve("gone"));
        file.write(STATE);
        file.write(STATE);

        assertThat(log).hasSize(1);
        assertThat(file.healthy()).isFalse();
    }
}
