package dev.fusebox.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * The program {@code fusebox-run}, which the agent's image carries for the containers beside it: theirs need nothing but the folder that
 * they share with the agent.
 *
 * @param file where the image has it
 */
record FuseboxRunInstaller(Path file) {
    private static final Logger LOG = Logger.getLogger(FuseboxRunInstaller.class.getName());

    /** The one that this agent carries; none outside of the image. */
    static Optional<FuseboxRunInstaller> bundled() {
        return Optional.ofNullable(System.getProperty("fusebox.run"))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .map(FuseboxRunInstaller::new);
    }

    /** Puts it into {@code bin} of that folder, for everyone, unless it is there already. A command that runs keeps the one it has. */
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
            LOG.warning(target + " is not there, or not of this version: " + failure);
        }
    }
}
