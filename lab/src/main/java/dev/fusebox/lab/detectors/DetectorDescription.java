package dev.fusebox.lab.detectors;

import java.util.List;

/**
 * Describes a detector for the user.
 *
 * @param name as in {@code spec.detection.detector}
 * @param source the paper or chapter that the detector follows
 * @param level the meaning of the suspicion level
 * @param parameters the parameters, with ranges and defaults
 */
public record DetectorDescription(String name, String source, String level, List<DetectorParameter> parameters) {
    public DetectorDescription {
        parameters = List.copyOf(parameters);
    }
}
