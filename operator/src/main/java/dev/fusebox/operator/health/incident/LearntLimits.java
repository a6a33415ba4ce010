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
 * Remembers how long a job may pause before it counts as hung, so that this knowledge outlives the job's pods.
 *
 * <p>When no process of a job shows a sign of life for a certain time, the Fusebox agents in its pods end its attempt
 * to run (epoch), and the job restarts. The pause may have been healthy, such as a long checkpoint, so the agents raise
 * that time limit, and note where in the program the job stood. This class passes both on to each new epoch. New pods
 * would otherwise begin with the low limit again, and interrupt the next checkpoint too. Not thread-safe.
 */
public final class LearntLimits {
    /** The highest limit. Agents refuse an epoch's settings if they exceed this bound or the next two. */
    static final int MAX_SECONDS = 86_400;

    private static final int MAX_PLACES = 8;
    private static final int MAX_PLACE_LENGTH = 96;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;

    /**
     * The places in the program (file and line) at which a pause has ended an epoch, oldest first. Agents allow a pause
     * at one of them twice the time.
     */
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
     * Takes over the limit and places that the agents already have, because an earlier leader of the operator may have
     * sent them. When the pods belong to another job of the same name, the old job's values are dropped first.
     *
     * @return whether the pods belong to such another job
     */
    public boolean update(Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        boolean anotherJob = run.filter(known -> known.isSucceededBy(selected)).isPresent();
        if (anotherJob) {
            places.clear();
            seconds = 0;
        }
        run = selected.isEmpty() ? run : Optional.of(WorkloadRun.of(selected));
        // The epoch's settings count only while one of its members is still selected, so that an old job's values do
        // not return. When the epoch ended before this leader had learnt its members, the agents' reports supply them.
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

    /**
     * Puts the limit and places into the settings that the agents get for the epoch that has just begun. When a pause
     * was the job's last failure, the raised limit and the place that the agents reported with it are included.
     */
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
