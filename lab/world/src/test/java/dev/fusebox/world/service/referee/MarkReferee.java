package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Endpoints;
import dev.fusebox.world.service.model.Mark;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Judges each mark that takes a pod out of its Services, and each renewal, at the moment at which it is stored. */
final class MarkReferee {
    /** The operator's last try of a pod that has just come back may be this old. */
    private static final int SILENCE_SECONDS = 2;

    /** A check that began before the server's recovery has timed out by then, and the next one has passed. */
    private static final int RECOVERY_SECONDS = 2 * Group.CHECK_SECONDS + 1;

    private final Service service;
    private final BiConsumer<Rule, String> violation;
    private final Map<ServicePod, Integer> servingSeconds = new HashMap<>();
    private final Map<ServicePod, Integer> wellSeconds = new HashMap<>();
    private int marks;

    MarkReferee(Service service, BiConsumer<Rule, String> violation) {
        this.service = service;
        this.violation = violation;
    }

    int marks() {
        return marks;
    }

    /** Is called once per second. */
    void sample() {
        for (ServicePod pod : service.pods()) {
            servingSeconds.put(pod, pod.serves() ? servingSeconds.getOrDefault(pod, 0) + 1 : 0);
            wellSeconds.put(pod, pod.serves() && !pod.isImpaired() ? wellSeconds.getOrDefault(pod, 0) + 1 : 0);
        }
    }

    void onMark(ServicePod pod, Mark mark) {
        marks++;
        boolean isFalse = mark == Mark.SILENT
                ? servingSeconds.getOrDefault(pod, 0) > SILENCE_SECONDS
                : wellSeconds.getOrDefault(pod, 0) > RECOVERY_SECONDS;
        if (isFalse && pod.serves()) {
            violation.accept(Rule.MARKS_A_SERVING_POD, pod + " gets the mark " + mark.reason);
        }
        for (Endpoints endpoints : service.endpoints) {
            if (mark == Mark.FAILED_CHECK && endpoints.restsOn(pod)) {
                violation.accept(Rule.TAKES_THE_LAST_ENDPOINT, "the mark of " + pod + " empties " + endpoints.name);
            }
        }
    }
}
