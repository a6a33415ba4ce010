package dev.fusebox.world.life;

/** The ways to run a job that meet the same faults. */
enum Rival {
    FUSEBOX("Fusebox"),

    /** The same manifest, and the same health checker. */
    WITHOUT("without"),

    /** Without Fusebox, with unlimited restarts, and with a checker that drains each broken node. */
    CHECKED("checker"),

    /** See {@link Ideal}. */
    IDEAL("ideal");

    final String title;

    Rival(String title) {
        this.title = title;
    }
}
