package dev.fusebox.agent.notice;

import dev.fusebox.agent.local.GroupJson;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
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
    private final Set<String> changed = new LinkedHashSet<>();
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
        changed(notice.groupEpoch().group());
    }

    /** Schedules a rewrite of the group's files. */
    public void changed(String group) {
        changed.add(group);
        writeNext();
    }

    private void writeNext() {
        while (!writing && !changed.isEmpty()) {
            String group = changed.iterator().next();
            changed.remove(group);
            view.apply(group).ifPresent(now -> {
                writing = true;
                disk.execute(() -> {
                    try {
                        write(now);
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
        Path group = folder.resolve(folderName(view.groupEpoch().group()));
        try {
            Files.createDirectories(group);
            replace(group, "epoch", view.groupEpoch().epoch() + "\n");
            replace(group, "members.json", GroupJson.group(view, self) + "\n");
            replace(group, "fuse", GroupJson.apiName(view.fuse()) + "\n");
        } catch (IOException failure) {
            LOG.warning("files of " + view.groupEpoch() + " are not up to date: " + failure);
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
