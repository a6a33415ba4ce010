package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FuseboxRunInstallerTest {
    @TempDir
    private Path folder;

    private Path carried;
    private Path shared;

    @BeforeEach
    void carry() throws IOException {
        carried = Files.writeString(folder.resolve("carried"), "version 2");
        shared = folder.resolve("files/bin/fusebox-run");
    }

    private void bring() {
        new FuseboxRunInstaller(carried).installInto(folder.resolve("files"));
    }

    @Test
    void fuseboxRunIsInstalledExecutableForAllUsers() throws IOException {
        bring();

        assertThat(shared).hasContent("version 2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shared)))
                .isEqualTo("rwxr-xr-x");
        assertThat(shared.getParent()).isDirectoryNotContaining("glob:**.next");
    }

    @Test
    void otherVersionOfFuseboxRunIsReplacedByANewFile() throws IOException {
        Files.createDirectories(shared.getParent());
        Files.writeString(shared, "version 1");
        Object before = Files.getAttribute(shared, "unix:ino");

        bring();

        assertThat(shared).hasContent("version 2");
        assertThat(Files.getAttribute(shared, "unix:ino")).isNotEqualTo(before);
    }

    @Test
    void identicalFuseboxRunIsNotInstalledAgain() throws IOException {
        bring();
        FileTime longAgo = FileTime.fromMillis(1_000);
        Files.setLastModifiedTime(shared, longAgo);

        bring();

        assertThat(Files.getLastModifiedTime(shared)).isEqualTo(longAgo);
    }

    @Test
    void installingFuseboxRunIntoAnUnwritableFolderDoesNotThrow() throws IOException {
        Files.writeString(folder.resolve("files"), "no folder");

        bring();

        assertThat(shared).doesNotExist();
    }
}
