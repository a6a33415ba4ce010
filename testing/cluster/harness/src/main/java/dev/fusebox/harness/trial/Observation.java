package dev.fusebox.harness.trial;

import dev.fusebox.harness.observe.SampleLog;
import java.util.List;

/**
 * The outcome of a trial, and the logs that it was computed from.
 *
 * @param logs the logs of the surviving applications
 */
public record Observation(Outcome outcome, List<SampleLog> logs) {
    public Observation {
        logs = List.copyOf(logs);
    }
}
