package dev.fusebox.core.hang;

/**
 * What one member tells the clock of progress. The ages count back from the member's sample.
 *
 * @param lifelessMillis time since the last sign of life in any of its processes; 0 if it is alive, or that is unknown
 * @param raisedTimeoutMillis the longest collective timeout that the program has raised above the defaults; otherwise 0
 * @param workingMillis time since its work began in this epoch; 0 if it has not
 * @param sign the kind of the last sign of life
 */
public record Vitals(long lifelessMillis, long raisedTimeoutMillis, long workingMillis, LifeSign sign) {}
