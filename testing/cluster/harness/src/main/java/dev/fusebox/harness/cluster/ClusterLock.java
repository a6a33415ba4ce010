package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A machine-wide lock on the embedded cluster. A second demo or measurement would replace the images, operators and
 * groups of the first. The lock is released when the process exits.
 */
public final class ClusterLock implements AutoCloseable {
    private static final Path FILE = Path.of("/run/lock/fusebox-cluster.lock");

    private final FileChannel file;

    private ClusterLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Takes the lock.
     *
     * @throws CommandFailure if another program holds it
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
            // The lock is released when the process exits.
        }
    }
}
