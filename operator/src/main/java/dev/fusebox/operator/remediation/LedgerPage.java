package dev.fusebox.operator.remediation;

import dev.fusebox.operator.remediation.Result.Kind;
import java.util.Optional;

/** The ledger on the API server, read and written under its version. Not thread-safe. */
final class LedgerPage {
    private final ClusterApi api;
    private final Bench bench;
    private Optional<String> version = Optional.empty();
    /** As the bench knows it. */
    private Optional<String> known = Optional.empty();

    LedgerPage(ClusterApi api, Bench bench) {
        this.api = api;
        this.bench = bench;
    }

    /** Reads it for the bench; false if nobody knows what was spent. */
    boolean read() {
        known = text();
        return bench.ledgerRead(known);
    }

    /** Reads it again; the bench hears of it only if somebody else has written, for the ages in it are as of then. */
    void look() {
        Optional<String> now = text();
        if (!now.equals(known)) {
            known = now;
            bench.ledgerRead(now);
        }
    }

    private Optional<String> text() {
        Read<String> now = api.ledger();
        version = now instanceof Read.Unknown<String> ? Optional.empty() : Optional.of(now.version());
        return version.map(read -> now.found().orElse(""));
    }

    /** Empty if it is paid for. Paying twice under one id costs once, so whoever does not know tries again. */
    Optional<Result> pay(Proposal proposal) {
        Optional<String> text = bench.pay(proposal);
        if (text.isEmpty()) {
            return Optional.of(new Result(Kind.NOT_ALLOWED, "it could not be paid for"));
        }
        Answer answer = version.map(read -> api.writeLedger(text.get(), read)).orElse(Answer.UNCERTAIN);
        // If it is not what is written there, the next look finds that out.
        known = text;
        return switch (answer) {
            case DONE -> Optional.empty();
            case FORBIDDEN -> Optional.of(new Result(Kind.FORBIDDEN, "update configmaps"));
            case CONFLICT, ABSENT, REFUSED, THROTTLED, UNCERTAIN ->
                Optional.of(new Result(Kind.OPEN, "nobody knows whether it is paid for"));
        };
    }
}
