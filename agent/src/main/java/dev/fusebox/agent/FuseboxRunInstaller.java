package dev.fusebox.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Installs {@code fusebox-run} from the agent's image into the shared folder, so that the images of the pod's other
 * containers need not contain it.
 *
 * @param file the program's path in the image
 */
record FuseboxRunInstaller(Path file) {
    private static final Logger LOG = Logger.getLogger(FuseboxRunInstaller.class.getName());

    /** Returns an installer for the bundled program; empty outside the image. */
    static Optional<FuseboxRunInstaller> bundled() {
        return Optional.ofNullable(System.getProperty("fusebox.run"))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .map(FuseboxRunInstaller::new);
    }

    /**
     * Copies the program into {@code bin} under the folder, executable by all users, unless an identical copy is there.
     * Running processes keep the old file.
     */
    void installInto(Path folder) {
        Path bin = folder.resolve("bin");
        Path target = bin.resolve("fusebox-run");
        Path next = bin.resolve(".fusebox-run.next");
        try {
            Files.createDirectories(bin);
            if (Files.isRegularFile(target) && Files.mismatch(file, target) < 0) {
                return;
            }
            Files.copy(file, next, StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            LOG.warning(
                    "cannot install " + target + " (" + failure + "): it is missing or outdated; check --files-dir");
        }
    }
}
