package dev.fusebox.lab.sim.watch;

import java.util.List;

/** A property that must hold in every run. */
public interface Invariant {
    /** Returns the name used in reports. */
    String name();

    /** Returns the violations in time order. */
    List<Violation> violations();
}
