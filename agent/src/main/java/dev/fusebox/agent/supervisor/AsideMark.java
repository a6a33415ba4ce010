package dev.fusebox.agent.supervisor;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.proto.v1.Roster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Remembers across restarts of the agent whether the pod's command has stepped aside, because no supervisor is left to
 * repeat that, and whether it may still do so by itself. Each fact is an empty file. A further file has the
 * ranks that the command got, because it needs them again if its container restarts, and another the epoch of which the
 * member has promised to be no witness.
 */
public final class AsideMark {
    private static final Logger LOG = Logger.getLogger(AsideMark.class.getName());
    private static final String WAITS = "its group waits for a fusebox-run that has stepped aside";
    private static final String NO_RANK = "a restarted container gets no rank";

    private final Flag forLife;
    private final Flag untilRestart;
    private final Flag known;
    private final Kept<Roster> ranks;
    private final Kept<dev.fusebox.proto.v1.GroupEpoch> noWitness;

    /** Uses files in the folder. Without a folder, the marks end with the process. */
    public AsideMark(Optional<Path> folder) {
        forLife = new Flag(folder, "stepped-aside", WAITS);
        untilRestart = new Flag(folder, "stepped-aside-until-restart", WAITS);
        known = new Flag(folder, "known-to-operator", "its command may start beside its replacement");
        ranks = new Kept<>(folder, "stepped-aside-ranks", Roster.parser(), NO_RANK);
        noWitness = new Kept<>(
                folder,
                "no-witness",
                dev.fusebox.proto.v1.GroupEpoch.parser(),
                "it forgets its promise to be no witness");
    }

    /** Returns the ranks with which the command has stepped aside, if it got any. */
    public Optional<Roster> ranks() {
        return ranks.value;
    }

    /** Call this before {@link #set}, so that no restarted agent finds the mark without its ranks. */
    void keepRanks(Roster given) {
        ranks.set(given);
    }

    /** Stores that this member will be no witness of the epoch. Returns false if a restarted agent would not know. */
    boolean giveUpWitness(GroupEpoch epoch) {
        return noWitness.set(GroupCodec.encode(epoch));
    }

    /** Returns whether this member has promised to be no witness of the epoch. */
    public boolean hasGivenUpWitness(GroupEpoch epoch) {
        return noWitness.value.equals(Optional.of(GroupCodec.encode(epoch)));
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
    public boolean isKnownToOperator() {
        return known.isSet;
    }

    void setKnownToOperator(boolean now) {
        known.set(now);
    }

    private static final class Kept<M extends MessageLite> {
        private final Optional<Path> file;
        private final String harm;
        private Optional<M> value = Optional.empty();
        private boolean isStored;

        Kept(Optional<Path> folder, String name, Parser<M> parser, String harm) {
            this.file = folder.map(path -> path.resolve(name));
            this.harm = harm;
            file.filter(Files::exists).ifPresent(path -> read(path, parser));
        }

        private void read(Path path, Parser<M> parser) {
            try {
                value = Optional.of(parser.parseFrom(Files.readAllBytes(path)));
                isStored = true;
            } catch (IOException failure) {
                LOG.warning("cannot read " + path + " (" + failure + "): " + harm + "; check --state-dir");
            }
        }

        /** Returns false if the file could not be written. */
        boolean set(M now) {
            if (!value.equals(Optional.of(now))) {
                value = Optional.of(now);
                isStored = file.map(path -> write(path, now)).orElse(true);
            }
            return isStored;
        }

        private boolean write(Path path, M now) {
            try {
                Files.write(path, now.toByteArray());
                return true;
            } catch (IOException failure) {
                warnOfFailedWrite(path, failure, harm);
                return false;
            }
        }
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
