package dev.fusebox.agent.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * A file in which corruption and truncation are detected: magic, format version, length, CRC32C, content. The file is
 * replaced by a rename, so that a reader sees the old or the new content. There is no fsync: a process crash loses
 * nothing, but a node crash may leave an older or corrupt file, which every caller must tolerate. Not thread-safe.
 */
public final class ChecksummedFile {
    private static final int HEADER_BYTES = 16;
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    private static final Set<StandardOpenOption> OVERWRITE =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);

    /** One of these files holds a private key. */
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path file;
    private final Path next;
    private final int magic;
    private final int version;

    /** Uses the named file in the folder, which must exist. */
    public ChecksummedFile(Path folder, String name, int magic, int version) {
        this.file = folder.resolve(name);
        this.next = folder.resolve(name + ".next");
        this.magic = magic;
        this.version = version;
    }

    /**
     * Returns the content; empty if the file does not exist.
     *
     * @throws IOException if the file is corrupt, has another version or cannot be read; the message says which
     */
    public Optional<byte[]> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("it is too large");
        }
        return Optional.of(content(Files.readAllBytes(file)));
    }

    /** Replaces the content atomically. After an exception the file has its old content. */
    public void write(byte[] content) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(next, OVERWRITE, OWNER_ONLY)) {
            // On a disk that is almost full, a write is short, and only the next one fails.
            ByteBuffer unwritten = ByteBuffer.wrap(framed(content));
            while (unwritten.hasRemaining()) {
                channel.write(unwritten);
            }
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private byte[] framed(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(magic)
                .putInt(version)
                .putInt(content.length)
                .putInt((int) crc.getValue())
                .put(content)
                .array();
    }

    private byte[] content(byte[] bytes) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < HEADER_BYTES || in.getInt() != magic) {
            throw new IOException("it has an unknown format");
        }
        int found = in.getInt();
        if (found != version) {
            throw new IOException("it has format version " + found + ", this agent reads " + version);
        }
        if (in.getInt() != bytes.length - HEADER_BYTES) {
            throw new IOException("it is truncated");
        }
        int expected = in.getInt();
        CRC32C crc = new CRC32C();
        crc.update(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
        if ((int) crc.getValue() != expected) {
            throw new IOException("its checksum is wrong");
        }
        return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
