package dev.fusebox.agent.notice;

import dev.fusebox.agent.local.GroupJson;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * Writes each group's state to {@code <group>/epoch}, {@code fuse} and {@code members.json}, replacing each file by a
 * rename. One group is written at a time, with its state at the start of that write, so the files end up current even
 * on a slow disk. On the loop's thread, except for the writes.
 */
public final class GroupStatusFiles implements NoticeListener {
    private static final Logger LOG = Logger.getLogger(GroupStatusFiles.class.getName());

    private final Path folder;
    private final MemberId self;
    private final Function<String, Optional<GroupView>> view;
    private final Executor delayed;
    private final Executor disk;

    /** For each group with outdated files: prepares its write, if there is anything to write. */
    private final SequencedMap<String, Supplier<Optional<Runnable>>> changed = new LinkedHashMap<>();

    private boolean writing;

    /**
     * Creates a writer for the folder.
     *
     * @param view returns the current view of a group
     * @param delayed runs a task on the loop's thread after a pause: with 1000 members, each write costs milliseconds
     * @param disk runs writes off the loop; gets at most one task at a time, and must not drop it
     */
    public GroupStatusFiles(
            Path folder, MemberId self, Function<String, Optional<GroupView>> view, Executor delayed, Executor disk) {
        this.folder = folder;
        this.self = self;
        this.view = view;
        this.delayed = delayed;
        this.disk = disk;
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        String group = notice.groupEpoch().group();
        if (notice instanceof Notice.RemovedFromGroup removal
                && !removal.reason().planned()) {
            changed.put(
                    group,
                    () -> Optional.of(
                            () -> write(removal.groupEpoch(), GroupJson.removed(removal), GroupJson.REMOVED)));
            writeNext();
        } else {
            changed(group);
        }
    }

    /** Schedules a rewrite of the group's files. */
    public void changed(String group) {
        changed.put(group, () -> view.apply(group).map(now -> () -> write(now)));
        writeNext();
    }

    private void writeNext() {
        while (!writing && !changed.isEmpty()) {
            changed.pollFirstEntry().getValue().get().ifPresent(write -> {
                writing = true;
                disk.execute(() -> {
                    try {
                        write.run();
                    } finally {
                        delayed.execute(this::written);
                    }
                });
            });
        }
    }

    private void written() {
        writing = false;
        writeNext();
    }

    private void write(GroupView view) {
        write(view.groupEpoch(), GroupJson.group(view, self), GroupJson.apiName(view.fuse()));
    }

    private void write(GroupEpoch groupEpoch, String members, String fuse) {
        Path group = folder.resolve(folderName(groupEpoch.group()));
        try {
            Files.createDirectories(group);
            replace(group, "epoch", groupEpoch.epoch() + "\n");
            replace(group, "members.json", members + "\n");
            replace(group, "fuse", fuse + "\n");
        } catch (IOException failure) {
            LOG.warning("cannot write the files of " + groupEpoch + " (" + failure
                    + "): they are out of date until the next change; check --files-dir");
        }
    }

    /** Returns the last segment of a group's name, safe as a file name. */
    static String folderName(String group) {
        String name = group.substring(group.lastIndexOf('/') + 1);
        String safe = URLEncoder.encode(name.isEmpty() ? group : name, StandardCharsets.UTF_8);
        return safe.startsWith(".") ? "%2E" + safe.substring(1) : safe;
    }

    private static void replace(Path folder, String name, String content) throws IOException {
        Path next = folder.resolve("." + name + ".next");
        Files.writeString(next, content);
        Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
