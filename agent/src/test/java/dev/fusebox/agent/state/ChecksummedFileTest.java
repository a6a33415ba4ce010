package dev.fusebox.agent.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksummedFileTest {
    /** Writes more than its process may. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws IOException {
            new ChecksummedFile(Path.of(arguments[0]), "state", 1, 1).write(new byte[1 << 20]);
        }
    }

    /** A limit on the size of files makes a write short, as a full disk does. */
    @Test
    void writeThatDoesNotFitFailsAndKeepsTheOldContent(@TempDir Path folder) throws Exception {
        ChecksummedFile file = new ChecksummedFile(folder, "state", 1, 1);
        file.write(new byte[] {7});
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String script = "ulimit -f 128 && exec \"$0\" -cp \"$1\" \"$2\" \"$3\"";
        String classPath = System.getProperty("java.class.path");

        Process writer = new ProcessBuilder(
                        "sh", "-c", script, java, classPath, Writer.class.getName(), folder.toString())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(writer.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("java.io.IOException", "ChecksummedFile.write");
        } finally {
            writer.destroyForcibly();
        }
        assertThat(file.read().orElseThrow()).containsExactly(7);
    }
}
