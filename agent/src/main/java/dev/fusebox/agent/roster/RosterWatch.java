package dev.fusebox.agent.roster;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.function.Consumer;
import java.util.logging.Logger;

/**
 * Polls a roster file, and passes on newer rosters. If the file is invalid, logs one line and keeps the last good
 * roster. Not thread-safe.
 */
public final class RosterWatch {
    private static final Logger LOG = Logger.getLogger(RosterWatch.class.getName());

    private final Path file;
    private final MemberId self;
    private final Consumer<Roster> changed;
    private Roster current;
    private FileTime seen;
    private boolean missing;

    /** Creates a watch; {@code current} is the roster that was read at startup. */
    public RosterWatch(Path file, MemberId self, Roster current, Consumer<Roster> changed) {
        this.file = file;
        this.self = self;
        this.current = current;
        this.changed = changed;
        this.seen = FileTime.fromMillis(0);
    }

    /** Reads the file if its modification time has changed. */
    public void reloadIfChanged() {
        try {
            FileTime modified = Files.getLastModifiedTime(file);
            if (modified.equals(seen)) {
                return;
            }
            seen = modified;
            missing = false;
            Roster read = RosterFile.read(file, self);
            if (read.isNewerThan(current)
                    || !read.groupEpoch().group().equals(current.groupEpoch().group())) {
                current = read;
                changed.accept(read);
            } else if (!read.equals(current)) {
                LOG.warning("ignoring the change to " + file + ": raise its epoch or revision to apply it");
            }
        } catch (RosterFileException broken) {
            LOG.warning("keeping the current roster: " + broken.getMessage());
        } catch (IOException gone) {
            if (!missing) {
                LOG.warning("keeping the current roster: " + file + " cannot be read any more");
            }
            missing = true;
        }
    }
}
