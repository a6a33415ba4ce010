package dev.fusebox.load.faults;

import java.util.function.BooleanSupplier;

/** Progress that the operator owes. The subject names the object, for messages. */
record Goal(Kind kind, String subject, BooleanSupplier reached) {
    enum Kind {
        LEASE("a leader renews the Lease"),
        FORMED("a new group is intact"),
        REFORMED("a burnt group is intact again"),
        REPAIRED("a broken pod is replaced, not counting a warm-up");

        final String words;

        Kind(String words) {
            this.words = words;
        }
    }
}
