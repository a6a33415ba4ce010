package dev.fusebox.world.service.referee;

/** The ways in which Fusebox can fail a service. The module's README defines each. */
public enum Rule {
    FAILS_REQUESTS,
    LOSES_QUORUM_TIME,
    STAYS_DOWN,
    REPEATS_A_REPAIR,
    MARKS_A_SERVING_POD,
    TAKES_THE_LAST_ENDPOINT,
    COSTS_QUORUM,
    COSTS_BUDGET,
    STOPS_A_START,
    STOPS_A_HEALTHY_MEMBER,
    NO_REPAIR,
    NOT_STALLED,
    STALLED_WITHOUT_FAILURE,
    READY_DESPITE_FAILURE,
    HEALTHY_BUT_NOT_READY
}
