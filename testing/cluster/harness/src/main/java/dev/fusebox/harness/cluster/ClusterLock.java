package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * One program at a time works on the embedded cluster: another would load its images under the same tags, end the operators, and remove
 * the groups. Ends with the program at the latest.
 */
public final class ClusterLock implements AutoCloseable {
    private static final Path FILE = Path.of("/run/lock/fusebox-cluster.lock");

    private final FileChannel file;

    private ClusterLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Reserves it.
     *
     * @throws CommandFailure if another program has it
     */
    public static ClusterLock take() {
        return take(FILE);
    }

    static ClusterLock take(Path path) {
        try {
            FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = file.tryLock();
            if (lock == null) {
                file.close();
                throw new CommandFailure(
                        "another demo or measurement uses the embedded cluster: wait for its end (fuser -v " + path
                                + " names it)");
            }
            return new ClusterLock(file);
        } catch (IOException unusable) {
            throw new CommandFailure(path + ": " + unusable.getMessage(), unusable);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException alreadyGone) {
            // The program's end gives it back.
        }
    }
}
