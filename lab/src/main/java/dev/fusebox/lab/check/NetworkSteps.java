package dev.fusebox.lab.check;

import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.check.ModelStep.Kind;

/** Generates the fault-free steps of the network: sending advertisements, and delivering advertisements and burns. */
final class NetworkSteps {
    private final SearchBounds bounds;
    private final InternedValues interned;
    private final ModelStreams streams;

    NetworkSteps(SearchBounds bounds, InternedValues interned, ModelStreams streams) {
        this.bounds = bounds;
        this.interned = interned;
        this.streams = streams;
    }

    /** Generates the deliveries from j to i, and the advertisement from i to j. */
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
            expansion.done(ModelStep.of(Kind.SHOW, i, j, 0), next);
        }
    }

    /** Delivers the oldest message from j to i. Drops it if its session is older than one that i has already seen. */
    private void deliver(StateExpansion expansion, int i, int j) {
        GroupState next = expansion.world().copy();
        InFlightMessage message = interned.queue(next, j, i).get(0);
        streams.removeFirst(next, j, i);
        int known = next.knownSession[i][j];
        ModelStep step = ModelStep.of(Kind.DELIVERY, i, j, 0);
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
        expansion.input(
                ModelStep.of(Kind.BURN, i, j, e), next, new FuseTableInput.BurnReceived(ModelGroup.member(j), e));
    }
}
