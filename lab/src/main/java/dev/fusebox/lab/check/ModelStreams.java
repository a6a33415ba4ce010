package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseState;
import java.util.ArrayList;
import java.util.List;

/** Models the streams between members: which are connected, what must be sent, and what is in flight. */
final class ModelStreams {
    private final InternedValues interned;

    ModelStreams(InternedValues interned) {
        this.interned = interned;
    }

    /**
     * Returns whether i and j have a stream: both run and have a roster, the link is not cut, and neither considers the
     * other's session outdated.
     */
    boolean connected(GroupState w, int i, int j) {
        return w.up[i]
                && w.up[j]
                && !w.cut[i][j]
                && interned.facts(w, i).inForce()
                && interned.facts(w, j).inForce()
                && (w.knownSession[i][j] & 7) <= w.counter[j]
                && (w.knownSession[j][i] & 7) <= w.counter[i];
    }

    boolean deliverable(GroupState w, int from, int to) {
        return w.queue[from][to] != 0
                && w.up[to]
                && !w.cut[from][to]
                && interned.facts(w, to).inForce();
    }

    /**
     * Returns whether i must advertise to j, because of a new session, a pending validation, a missing acknowledgement,
     * or a heartbeat with a different digest.
     */
    boolean needsToAdvertise(GroupState w, int i, int j) {
        if (!connected(w, i, j)) {
            return false;
        }
        FuseTableFacts mine = interned.facts(w, i);
        FuseTableFacts its = interned.facts(w, j);
        boolean unacknowledged = !mine.is(FuseState.BURNT) && (mine.acknowledged() >> j & 1) == 0;
        boolean digestDiffers =
                !its.inDoubt() && !mine.shown().get(j).equals(its.shown().get(i));
        return mine.inDoubt() || w.knownSession[j][i] != w.session(i) || unacknowledged || digestDiffers;
    }

    /** Sends i's advertisement to j, with the nonce of the pending validation, if any. */
    void show(GroupState w, int i, int j) {
        FuseTableFacts facts = interned.facts(w, i);
        send(w, i, j, interned.show(w, i, j, facts.inDoubt() ? facts.nonce() : 0));
    }

    /** Queues an advertisement. Drops it if there is no stream, or if it equals the last queued message. */
    void send(GroupState w, int i, int j, EpochAdvertisement list) {
        if (!connected(w, i, j)) {
            return;
        }
        List<InFlightMessage> queue = new ArrayList<>(interned.queue(w, i, j));
        InFlightMessage message = new InFlightMessage(w.session(i), list);
        if (!queue.isEmpty() && queue.get(queue.size() - 1).equals(message)) {
            return;
        }
        queue.add(message);
        w.queue[i][j] = interned.number(queue);
    }

    /** Removes the oldest message in flight from i to j. */
    void removeFirst(GroupState w, int i, int j) {
        List<InFlightMessage> queue = interned.queue(w, i, j);
        w.queue[i][j] = interned.number(queue.subList(1, queue.size()));
    }

    /** Drops the messages of the sender's earlier sessions, because a new session's stream replaces the old stream. */
    void dropOlderSessions(GroupState w, int sender, int receiver) {
        w.queue[sender][receiver] = interned.number(interned.queue(w, sender, receiver).stream()
                .filter(m -> m.session() == w.session(sender))
                .toList());
    }

    /** Returns the total number of messages in flight. */
    int inFlightCount(GroupState w) {
        int messages = 0;
        for (int i = 0; i < w.members; i++) {
            for (int j = 0; j < w.members; j++) {
                messages += interned.queue(w, i, j).size();
            }
        }
        return messages;
    }
}
