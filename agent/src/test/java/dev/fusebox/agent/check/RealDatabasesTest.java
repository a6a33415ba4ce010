package dev.fusebox.agent.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fusebox.agent.pod.ApplicationCheck.TcpPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tries the manual's lines on the servers of Debian's packages: running, stopped by SIGSTOP, and running again. */
@Tag("long")
@Timeout(600)
class RealDatabasesTest {
    /** More than MySQL's max_connect_errors, after which it blocks a host. */
    private static final int CHECKS = 150;

    private static final int PATIENT_MILLIS = 20_000;

    private final Path folder;

    RealDatabasesTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void redisPassesUnlessItIsStopped() throws Exception {
        tryLine("Redis", "Ready to accept", "exec redis-server --bind 127.0.0.1 --port $PORT");
    }

    @Test
    void redisThatWantsAPasswordPassesUnlessItIsStopped() throws Exception {
        tryLine("Redis", "Ready to accept", "exec redis-server --bind 127.0.0.1 --port $PORT --requirepass secret");
    }

    @Test
    void redisThatStillLoadsPassesUnlessItIsStopped() throws Exception {
        tryLine("Redis", "RDB memory usage", """
                value=$(printf %02000d 0)
                redis-server --port 0 --unixsocket first --rdbcompression no >/dev/null &
                until redis-cli -s first ping; do sleep 0.1; done
                redis-cli -s first eval "for i = 1, 20000 do redis.call('set', i, '$value') end" 0
                redis-cli -s first shutdown save
                exec redis-server --bind 127.0.0.1 --port $PORT --key-load-delay 5000 \\
                    --loading-process-events-interval-bytes 1024
                """);
        assertThat(folder.resolve("log")).content().doesNotContain("DB loaded");
    }

    /** PostgreSQL refuses to run as root. */
    @Test
    void postgresqlPassesUnlessItIsStopped() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        tryLine("PostgreSQL", "ready to accept", """
                bin=$(ls -d /usr/lib/postgresql/*/bin | tail -1)
                [ "$(id -u)" != 0 ] || as='setpriv --reuid=nobody --regid=nogroup --clear-groups'
                $as $bin/initdb --no-sync -D data
                exec $as $bin/postgres -D data -h 127.0.0.1 -p $PORT -k ''
                """);
    }

    @Test
    void mariadbWithTheManualsAccountPassesUnlessItIsStopped() throws Exception {
        tryLine("MySQL", "Version: ", """
                options="--no-defaults --datadir=$PWD/data --user=$(id -un) --innodb-log-file-size=4M"
                mariadb-install-db $options --skip-test-db
                echo "CREATE USER fusebox@'127.0.0.1';" >account.sql
                exec /usr/sbin/mariadbd $options --bind-address=127.0.0.1 --port=$PORT --socket=$PWD/socket \\
                    --init-file=$PWD/account.sql --innodb-buffer-pool-load-at-startup=0
                """);
    }

    @Test
    void natsThatWantsAPasswordPassesUnlessItIsStopped() throws Exception {
        tryLine("NATS", "Server is ready", "exec /usr/sbin/nats-server -a 127.0.0.1 -p $PORT --user a --pass secret");
    }

    /** Runs a script that ends as the server, which has started once its log contains {@code started}. */
    private void tryLine(String name, String started, String script) throws Exception {
        int port = freePort();
        TcpPort line = ManualChecks.line(name, port);
        Path log = folder.resolve("log");
        Process server = new ProcessBuilder("sh", "-ec", "PORT=" + port + "\n" + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (ManualChecks checks = new ManualChecks()) {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> !server.isAlive() || Files.readString(log).contains(started));
            String before = Files.readString(log);
            for (int i = 0; i < CHECKS; i++) {
                assertThat(checks.start(line, PATIENT_MILLIS).get()).as(before).isTrue();
            }
            assertThat(Files.readString(log).substring(before.length()).lines()).hasSizeLessThan(5);

            signal("STOP", server);
            await().until(() -> Files.readString(Path.of("/proc/" + server.pid() + "/status"))
                    .contains("(stopped)"));
            assertThat(checks.start(line, 1_000).get()).isFalse();
            assertThat(checks.start(new TcpPort(port), PATIENT_MILLIS).get()).isTrue();

            signal("CONT", server);
            assertThat(checks.start(line, PATIENT_MILLIS).get()).isTrue();
        } finally {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly().waitFor();
        }
    }

    private static void signal(String name, Process process) throws Exception {
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
        assertThat(kill.waitFor()).isZero();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
