package dev.fusebox.world.life;

import dev.fusebox.world.life.Fault.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The accounts of the chosen rivals for one trace. */
record Lives(Settings settings, List<Fault> faults, Map<Rival, Account> accounts) {
    /** An outage that begins this soon after a fault still hits its recovery. */
    private static final int RECOVERY_SECONDS = 180;

    /** Plays the life for each rival, and passes its timeline on. */
    static Lives play(Settings settings, List<Fault> faults, BiConsumer<Rival, String> timelines) {
        Ideal ideal = new Ideal(settings, faults);
        Map<Rival, Account> accounts = new EnumMap<>(Map.of(Rival.IDEAL, ideal.account));
        for (Rival rival : settings.rivals()) {
            if (rival == Rival.IDEAL) {
                continue;
            }
            Life life = new Life(settings, faults, ideal, rival);
            try (life) {
                life.playFaults(settings.seconds());
                life.playBug();
            } finally {
                timelines.accept(rival, life.world.timeline());
            }
            accounts.put(rival, life.account);
        }
        return new Lives(settings, faults, accounts);
    }

    /** Returns whether a fault of that kind and time needs a restart while both replicas of the operator are down. */
    boolean meetsOutage(Kind kind, int at) {
        return kind != Kind.SLOW_NODE
                && faults.stream()
                        .anyMatch(fault -> fault.kind() == Kind.OPERATOR_OUTAGE
                                && fault.start() <= at + RECOVERY_SECONDS
                                && at < fault.end());
    }

    boolean has(Rival rival) {
        return accounts.containsKey(rival);
    }

    Account of(Rival rival) {
        return Objects.requireNonNull(accounts.get(rival));
    }
}
