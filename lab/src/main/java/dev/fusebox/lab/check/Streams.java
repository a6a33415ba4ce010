package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseState;
import java.util.ArrayList;
import java.util.List;

/** The streams between members: which of them stand, what is wanted on them, and what is on its way. */
final class Streams {
    private final InternedValues interned;

    Streams(InternedValues interned) {
        this.interned = interned;
    }

    /** A stream stands: both are there, know each other as members, and neither takes the other for an earlier start. */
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

    /** A new start, an open question, an acknowledgement that is missing, a heartbeat whose digest differs. */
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

    /** Member i shows its epochs to j, with the question that is open. */
    void show(GroupState w, int i, int j) {
        FuseTableFacts facts = interned.facts(w, i);
        send(w, i, j, interned.show(w, i, j, facts.inDoubt() ? facts.nonce() : 0));
    }

    /** Over a stream that stands, else it is lost; the same again, right behind, says nothing new. */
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

    /** The oldest message from i to j is on its way no longer. */
    void removeFirst(GroupState w, int i, int j) {
        List<InFlightMessage> queue = interned.queue(w, i, j);
        w.queue[i][j] = interned.number(queue.subList(1, queue.size()));
    }

    /** A stream with a new start of the sender replaces the one before, and what was read of that is over. */
    void dropOlderSessions(GroupState w, int sender, int receiver) {
        w.queue[sender][receiver] = interned.number(interned.queue(w, sender, receiver).stream()
                .filter(m -> m.session() == w.session(sender))
                .toList());
    }

    /** Messages on their way, of all members. */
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
