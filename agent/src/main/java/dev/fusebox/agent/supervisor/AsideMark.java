package dev.fusebox.agent.supervisor;

import dev.fusebox.proto.v1.Roster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Remembers across restarts of the agent whether the pod's command has stepped aside, because no supervisor is left to
 * repeat that, and whether it may still do so by itself. Each fact is an empty file. A further file has the
 * ranks that the command got, because it needs them again if its container restarts.
 */
public final class AsideMark {
    private static final Logger LOG = Logger.getLogger(AsideMark.class.getName());
    private static final String WAITS = "its group waits for a fusebox-run that has stepped aside";
    private static final String NO_RANK = "a restarted container gets no rank";

    private final Flag forLife;
    private final Flag untilRestart;
    private final Flag known;
    private final Optional<Path> ranksFile;
    private Optional<Roster> ranks;

    /** Uses files in the folder. Without a folder, the marks end with the process. */
    public AsideMark(Optional<Path> folder) {
        forLife = new Flag(folder, "stepped-aside", WAITS);
        untilRestart = new Flag(folder, "stepped-aside-until-restart", WAITS);
        known = new Flag(folder, "known-to-operator", "its command may start beside its replacement");
        ranksFile = folder.map(path -> path.resolve("stepped-aside-ranks"));
        ranks = ranksFile.filter(Files::exists).flatMap(AsideMark::readRanks);
    }

    private static Optional<Roster> readRanks(Path file) {
        try {
            return Optional.of(Roster.parseFrom(Files.readAllBytes(file)));
        } catch (IOException failure) {
            LOG.warning("cannot read " + file + " (" + failure + "): " + NO_RANK + "; check --state-dir");
            return Optional.empty();
        }
    }

    /** Returns the ranks with which the command has stepped aside, if it got any. */
    Optional<Roster> ranks() {
        return ranks;
    }

    /** Call this before {@link #set}, so that no restarted agent finds the mark without its ranks. */
    void keepRanks(Roster given) {
        ranks = Optional.of(given);
        ranksFile.ifPresent(file -> {
            try {
                Files.write(file, given.toByteArray());
            } catch (IOException failure) {
                warnOfFailedWrite(file, failure, NO_RANK);
            }
        });
    }

    private static void warnOfFailedWrite(Path file, IOException failure, String harm) {
        LOG.warning(
                "cannot write " + file + " (" + failure + "): if this agent restarts, " + harm + "; check --state-dir");
    }

    public boolean isSet() {
        return forLife.isSet || untilRestart.isSet;
    }

    /** Marks the command as aside for the pod's life. */
    public void set() {
        forLife.set(true);
    }

    /** Returns whether the command is aside only until its container restarts. */
    boolean lastsUntilRestart() {
        return untilRestart.isSet && !forLife.isSet;
    }

    void setUntilRestart(boolean aside) {
        untilRestart.set(aside);
    }

    /** Returns whether an operator may have heard this pod, and so relies on its supervisor to wait for an epoch. */
    boolean isKnownToOperator() {
        return known.isSet;
    }

    void setKnownToOperator(boolean now) {
        known.set(now);
    }

    private static final class Flag {
        private final Optional<Path> file;
        private final String harm;
        private boolean isSet;

        Flag(Optional<Path> folder, String name, String harm) {
            this.file = folder.map(path -> path.resolve(name));
            this.harm = harm;
            this.isSet = file.filter(Files::exists).isPresent();
        }

        void set(boolean now) {
            if (isSet != now) {
                isSet = now;
                file.ifPresent(this::store);
            }
        }

        private void store(Path path) {
            try {
                if (isSet) {
                    Files.write(path, new byte[0]);
                } else {
                    Files.deleteIfExists(path);
                }
            } catch (IOException failure) {
                warnOfFailedWrite(path, failure, harm);
            }
        }
    }
}
