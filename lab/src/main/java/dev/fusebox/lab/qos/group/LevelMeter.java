package dev.fusebox.lab.qos.group;

import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.sim.watch.RunListener;

/** Listens to one {@link GroupRun} and counts detections and mistakes at one level. */
interface LevelMeter extends RunListener {
    /** Returns whether the run can stop, because all live members have detected the crash. */
    boolean sawEnough();

    /** Returns the number of verdicts or burns that no failure explains. */
    long mistakes();

    /** Returns the total duration of the mistakes. */
    double mistakeNanos();

    /** Returns the total failure-free observation time. */
    double upNanos();

    /** Returns whether a failure occurred while the group was able to detect it. */
    boolean failureApplies();

    /** Returns whether all live members detected the failure. */
    boolean detectedByAll();

    /** Adds the detection times. Adds nothing if the group was not able to detect the failure. */
    void addTo(DetectionTimes times);
}
