package dev.fusebox.lab.check;

import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.check.Step.Kind;

/** What the network does without a fault: it brings lists and burns, and takes what is to be shown. */
final class NetworkSteps {
    private final SearchBounds bounds;
    private final InternedValues interned;
    private final Streams streams;

    NetworkSteps(SearchBounds bounds, InternedValues interned, Streams streams) {
        this.bounds = bounds;
        this.interned = interned;
        this.streams = streams;
    }

    /** What reaches i from j, and what i shows to j. */
    void between(StateExpansion expansion, int i, int j) {
        GroupState w = expansion.world();
        if (streams.deliverable(w, j, i)) {
            deliver(expansion, i, j);
        }
        for (int e = 1; e <= bounds.epochs(); e++) {
            if (streams.connected(w, j, i) && EpochBits.has(w.burns[j][i], e)) {
                burn(expansion, i, j, e);
            }
        }
        if (streams.needsToAdvertise(w, i, j) && streams.inFlightCount(w) < bounds.inFlight()) {
            GroupState next = w.copy();
            streams.show(next, i, j);
            expansion.done(Step.of(Kind.SHOW, i, j, 0), next);
        }
    }

    /** A message of a start that is over, or that came before one already heard, is not believed. */
    private void deliver(StateExpansion expansion, int i, int j) {
        GroupState next = expansion.world().copy();
        InFlightMessage message = interned.queue(next, j, i).get(0);
        streams.removeFirst(next, j, i);
        int known = next.knownSession[i][j];
        Step step = Step.of(Kind.DELIVERY, i, j, 0);
        if (message.life() < known >> 3 || message.counter() < (known & 7)) {
            expansion.done(step, next);
            return;
        }
        next.knownSession[i][j] = message.session();
        Session session = new Session(message.counter(), message.life());
        expansion.input(
                step, next, new FuseTableInput.AdvertisementReceived(ModelGroup.member(j), session, message.list()));
    }

    private void burn(StateExpansion expansion, int i, int j, int e) {
        GroupState next = expansion.world().copy();
        next.burns[j][i] &= ~EpochBits.of(e);
        streams.dropOlderSessions(next, j, i);
        expansion.input(Step.of(Kind.BURN, i, j, e), next, new FuseTableInput.BurnReceived(ModelGroup.member(j), e));
    }
}
