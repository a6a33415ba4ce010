package dev.fusebox.world.service.model;

import java.util.Arrays;
import java.util.Optional;

/** Why Fusebox has set a pod's condition Ready to False, by the reasons that the manual names. */
public enum Mark {
    SILENT("FuseboxPodSilent"),
    FAILED_CHECK("FuseboxCheckFailed");

    public final String reason;

    Mark(String reason) {
        this.reason = reason;
    }

    static Optional<Mark> of(String reason) {
        return Arrays.stream(values())
                .filter(mark -> mark.reason.equals(reason))
                .findFirst();
    }
}
