package dev.fusebox.agent.state;

import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.fuse.PersistedEpochs.PersistedEpoch;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.ReleasedPhrases;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The content of the state file: counters, then groups, then tombstones; rosters and causes in their wire format. */
final class StateCodec {
    private static final int MAX_GROUPS = 1_024;
    private static final int MAX_TOMBSTONES = 65_536;
    private static final long MAX_COUNTER = 1L << 53;

    private StateCodec() {}

    static byte[] encode(PersistedState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(state.bootCounter());
        out.writeLong(state.incarnation());
        out.writeInt(state.fuses().epochs().size());
        for (PersistedEpoch group : state.fuses().epochs()) {
            RosterCodec.encode(group.roster()).writeDelimitedTo(out);
            out.writeUTF(group.state().name());
            out.writeBoolean(group.cause().isPresent());
            if (group.cause().isPresent()) {
                GroupCodec.encode(group.cause().get()).writeDelimitedTo(out);
            }
        }
        out.writeInt(state.fuses().tombstones().size());
        for (GroupEpoch tombstone : state.fuses().tombstones()) {
            GroupCodec.encode(tombstone).writeDelimitedTo(out);
        }
        return bytes.toByteArray();
    }

    /**
     * Throws {@link IOException} or {@link IllegalArgumentException} if the bytes are not what {@link #encode} writes.
     */
    static PersistedState decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        long bootCounter = counter(in);
        long incarnation = counter(in);
        List<PersistedEpoch> groups = new ArrayList<>();
        for (int left = count(in, MAX_GROUPS); left > 0; left--) {
            Roster roster = RosterCodec.decode(present(dev.fusebox.proto.v1.Roster.parseDelimitedFrom(in)));
            FuseState fuse = FuseState.valueOf(in.readUTF());
            Optional<BurnCause> cause = in.readBoolean() ? Optional.of(cause(in)) : Optional.empty();
            groups.add(new PersistedEpoch(roster, fuse, cause));
        }
        List<GroupEpoch> tombstones = new ArrayList<>();
        for (int left = count(in, MAX_TOMBSTONES); left > 0; left--) {
            tombstones.add(GroupCodec.decode(present(dev.fusebox.proto.v1.GroupEpoch.parseDelimitedFrom(in))));
        }
        if (in.available() > 0) {
            throw new IOException("it has extra bytes at its end");
        }
        return new PersistedState(bootCounter, incarnation, new PersistedEpochs(groups, tombstones));
    }

    /** A file that an agent up to 0.3.0 has written has only the phrase of a cause, and no trigger. */
    private static BurnCause cause(DataInputStream in) throws IOException {
        return GroupCodec.decode(
                ReleasedPhrases.withTrigger(present(dev.fusebox.proto.v1.Cause.parseDelimitedFrom(in))));
    }

    /** Reads a counter, rejecting values that could overflow within an agent's lifetime. */
    private static long counter(DataInputStream in) throws IOException {
        long counter = in.readLong();
        if (counter < 0 || counter > MAX_COUNTER) {
            throw new IOException("it has a counter of " + counter);
        }
        return counter;
    }

    private static int count(DataInputStream in, int max) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > max) {
            throw new IOException("it counts " + count + " entries");
        }
        return count;
    }

    private static <T> T present(@Nullable T message) throws IOException {
        if (message == null) {
            throw new IOException("it ends early");
        }
        return message;
    }
}
