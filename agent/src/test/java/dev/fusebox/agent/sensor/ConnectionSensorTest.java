package dev.fusebox.agent.sensor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionSensorTest {
    private static final MemberId SELF = new MemberId("self");
    private static final MemberId PEER = new MemberId("peer");
    private static final int STORE_PORT = 7;

    private static List<Roster> rosters(String peerAddress) {
        return List.of(new Roster(
                new GroupEpoch("g", 1),
                1,
                List.of(
                        new RosterMember(PEER, "", peerAddress, "", "", 1),
                        new RosterMember(SELF, "", "tls:127.0.0.1:258", "", "", 1)),
                DetectionSettings.DEFAULTS,
                Fate.NOTIFY,
                false));
    }

    private static ConnectionSensor running(Path folder, String script) throws IOException {
        Path program = Files.writeString(folder.resolve("sensor"), "#!/bin/sh\ncd " + folder + "\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new ConnectionSensor(SELF, Optional.of(program), new SplittableRandom(1));
    }

    @Test
    void agentEncodesSensorRequestsAndDecodesRepliesWithoutTheConnectionsOfAStore(@TempDir Path folder)
            throws IOException {
        String connection = "0000000000000009 0001 00000002 00000003 0000000000000004 0000000000000005 00000006 01 00";
        String answer = String.join(connection, "0000 0003", "0007 0001", "0001 0002", "0001 0007");
        Files.write(folder.resolve("answer"), HexFormat.of().parseHex(answer.replace(" ", "")));
        ConnectionSensor sensor =
                running(folder, "head -c 38 >requests; cat answer; head -c 2 >>requests; printf '\\0\\2\\0\\0'");

        assertThat(sensor.read(rosters("[::1]:3"), Set.of(STORE_PORT), false).connections())
                .containsExactly(new Sample.Connection(9, PEER, 2, 3, 4, 5, 6, true, false));
        assertThat(sensor.read(rosters("[::1]:3"), Set.of(STORE_PORT), false).obstacle())
                .hasValue(Progress.State.SERVICE_MESH);
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(folder.resolve("requests"))))
                .isEqualToIgnoringWhitespace(
                        "0002 00000000000000000000ffff7f000001 0102 00000000000000000000000000000001 0003 0000");
    }

    @Test
    void connectionSensorThatExitsIsRestartedWithBackOff(@TempDir Path folder) throws IOException {
        ConnectionSensor sensor = running(folder, "echo >>starts");
        for (int i = 0; i < 100; i++) {
            assertThat(sensor.read(rosters("127.0.0.2:1"), Set.of(STORE_PORT), false)
                            .obstacle())
                    .hasValue(Progress.State.SENSOR_UNAVAILABLE);
        }

        assertThat(Files.readAllLines(folder.resolve("starts"))).hasSizeBetween(5, 6);
    }

    @Test
    void connectionSensorReportsSharedAddressWhenTwoMembersHaveOneIp(@TempDir Path folder) throws IOException {
        assertThat(running(folder, "")
                        .read(rosters("127.0.0.1:1"), Set.of(STORE_PORT), false)
                        .obstacle())
                .hasValue(Progress.State.SHARED_ADDRESS);
    }
}
