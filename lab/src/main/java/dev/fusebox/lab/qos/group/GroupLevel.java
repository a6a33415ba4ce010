package dev.fusebox.lab.qos.group;

import dev.fusebox.core.roster.Fate;
import java.util.Optional;
import java.util.function.Function;

/** The level at which a group is measured. */
public enum GroupLevel {
    /** The members' verdicts about each other, in a group in which verdicts burn nothing. */
    VERDICT(Fate.NONE, VerdictMeter::new),
    /** The burn notifications, in a group that continues with the next epoch. */
    FUSE(Fate.NOTIFY, FuseMeter::new);

    private final Fate fate;
    private final Function<Optional<InjectedFailure>, LevelMeter> meters;

    GroupLevel(Fate fate, Function<Optional<InjectedFailure>, LevelMeter> meters) {
        this.fate = fate;
        this.meters = meters;
    }

    Fate fate() {
        return fate;
    }

    LevelMeter meter(Optional<InjectedFailure> cause) {
        return meters.apply(cause);
    }
}
