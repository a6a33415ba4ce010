package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Keeps what agents have learnt about a job's healthy pauses, and passes it on to each new epoch. Agents end an epoch in
 * which no process shows a sign of life for some time, and raise that limit when the pause may have been healthy. New
 * pods would otherwise begin with the low limit again, and end the job's next checkpoint. Not thread-safe.
 */
public final class LearntLimits {
    /** Agents refuse a roster beyond these bounds. */
    static final int MAX_SECONDS = 86_400;

    private static final int MAX_PLACES = 8;
    private static final int MAX_PLACE_LENGTH = 96;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;

    /** The places in the program at which a pause has ended an epoch, oldest first. */
    private final SequencedSet<String> places = new LinkedHashSet<>();

    private int seconds;
    private Optional<WorkloadRun> run = Optional.empty();

    public LearntLimits(CurrentEpoch epoch, IncidentTracker incidents) {
        this.epoch = epoch;
        this.incidents = incidents;
    }

    public void progressReported(ProgressReport report) {
        raiseTo(report.getLearntLifelessSeconds());
    }

    /**
     * Takes over what an earlier leader has passed to the agents. When the pods belong to another job of the same name,
     * the old job's limits are dropped first, and the result is true.
     */
    public boolean update(Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        boolean anotherJob = run.filter(known -> known.isSucceededBy(selected)).isPresent();
        if (anotherJob) {
            places.clear();
            seconds = 0;
        }
        run = selected.isEmpty() ? run : Optional.of(WorkloadRun.of(selected));
        if (epoch.phase().hasEpoch()
                && !Collections.disjoint(PodUids.uids(selected), epoch.members().uids())) {
            add(epoch.members().detection());
        } else if (epoch.isBurntWithoutRoster()) {
            selected.forEach(pod -> epoch.reports().of(pod.uid()).ifPresent(report -> {
                add(report.getDetection());
                add(report.getCause());
            }));
        }
        return anotherJob;
    }

    /** Puts the limits into the roster of the epoch that has just begun. */
    public void epochBegins() {
        incidents.ofThisRun().ifPresent(last -> add(last.burn));
        epoch.members()
                .addLearntDetection(Detection.newBuilder()
                        .setHangLearntLifelessSeconds(seconds)
                        .addAllHangLifelessPlaces(places)
                        .build());
    }

    private void raiseTo(int floorSeconds) {
        seconds = Math.clamp(floorSeconds, seconds, MAX_SECONDS);
    }

    private void add(Detection ofEpoch) {
        raiseTo(ofEpoch.getHangLearntLifelessSeconds());
        ofEpoch.getHangLifelessPlacesList().forEach(this::addPlace);
    }

    private void add(Cause burn) {
        raiseTo(burn.getLearntLifelessSeconds());
        addPlace(burn.getLifelessPlace());
    }

    private void addPlace(String place) {
        if (!place.isEmpty() && place.length() <= MAX_PLACE_LENGTH) {
            places.addLast(place);
        }
        if (places.size() > MAX_PLACES) {
            places.removeFirst();
        }
    }
}
