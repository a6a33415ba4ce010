package dev.fusebox.agent.restart;

import dev.fusebox.agent.pod.PodRules;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Holds the restart ledger and the pod rules, optionally backed by a folder. On the loop's thread. */
public final class RestartStore {
    private final Optional<LedgerFile> ledgerFile;
    private final Optional<RulesFile> rulesFile;
    private final Supplier<Optional<BootTime>> clock;
    private Optional<RestartLedger> ledger;

    /**
     * Loads the ledger.
     *
     * @param folder if empty, nothing survives a restart
     */
    public RestartStore(Optional<Path> folder, Supplier<Optional<BootTime>> clock) {
        this.ledgerFile = folder.map(LedgerFile::new);
        this.rulesFile = folder.map(RulesFile::new);
        this.clock = clock;
        this.ledger = ledgerFile.flatMap(LedgerFile::read);
    }

    /** Returns the ledger; empty if the restart history is unavailable. */
    Optional<RestartLedger> ledger() {
        return ledger;
    }

    /** Returns the current time since boot. */
    Optional<BootTime> now() {
        return clock.get();
    }

    /** Saves the ledger. Returns whether it will survive this process. */
    boolean save(RestartLedger newer) {
        if (newer.equals(ledger.orElse(null))) {
            return true;
        }
        boolean kept = ledgerFile.map(f -> f.write(newer)).orElse(false);
        if (kept) {
            ledger = Optional.of(newer);
        }
        return kept;
    }

    List<PodRules> rules() {
        return rulesFile.map(RulesFile::read).orElse(List.of());
    }

    void save(Collection<PodRules> rules) {
        rulesFile.ifPresent(f -> f.write(rules));
    }
}
