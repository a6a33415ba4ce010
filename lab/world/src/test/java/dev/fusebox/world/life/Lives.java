package dev.fusebox.world.life;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The accounts of all rivals for one trace. */
record Lives(Settings settings, List<Fault> faults, Map<Rival, Account> accounts) {
    /** Plays the life for each rival, and passes its timeline on. */
    static Lives play(Settings settings, List<Fault> faults, BiConsumer<Rival, String> timelines) {
        Ideal ideal = new Ideal(settings, faults);
        Map<Rival, Account> accounts = new EnumMap<>(Map.of(Rival.IDEAL, ideal.account));
        for (Rival rival : List.of(Rival.FUSEBOX, Rival.WITHOUT, Rival.CHECKED)) {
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

    Account of(Rival rival) {
        return Objects.requireNonNull(accounts.get(rival));
    }
}
