package dev.fusebox.lab.detectors;

import dev.fusebox.core.detect.ChenEstimate;
import dev.fusebox.core.detect.Detector;
import dev.fusebox.core.detect.DetectorFactory;
import dev.fusebox.core.detect.HeartbeatPath;
import dev.fusebox.core.detect.PathHeartbeat;
import dev.fusebox.core.detect.PhiAccrual;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.lab.detectors.DetectorParameter.Choice;
import dev.fusebox.lab.detectors.DetectorParameter.Quantity;
import java.util.List;

/** Describes every detector: its source and its command-line parameters. */
public final class DetectorCatalogue {
    private static final double DAY = 86_400_000;
    private static final double MAX_LEVEL = Detector.MAX_LEVEL;

    private static final Quantity INTERVAL =
            new Quantity("intervalMillis", 200, 1, DAY, "ms", "at which the subject sends, or is asked");
    private static final Quantity TIMEOUT = new Quantity(
            "timeoutMillis", 1_000, 1, DAY, "ms", "longer is calmer and slower; above the interval and the delay");

    private DetectorCatalogue() {}

    /** Returns all detectors, the simplest first. */
    public static List<DetectorDescription> all() {
        return List.of(ping(), heartbeatDeadline(), phiAccrual(), chenEstimate(), heartbeatPath(), gossipCounter());
    }

    private static Quantity threshold(DetectorKind kind, double min, String unit, String meaning) {
        double usual = DetectorFactory.threshold(DetectionSettings.DEFAULTS.with(kind, 1_000));
        return new Quantity("threshold", usual, min, MAX_LEVEL, unit, meaning);
    }

    private static DetectorDescription ping() {
        return new DetectorDescription(
                "Ping",
                "Petrov: Database Internals, O'Reilly 2019, chapter 9, Heartbeats and pings",
                "missed replies in a row",
                List.of(
                        threshold(DetectorKind.PING, 1, "replies", "so many missed replies in a row are suspicious"),
                        INTERVAL,
                        TIMEOUT));
    }

    private static DetectorDescription heartbeatDeadline() {
        return new DetectorDescription(
                "HeartbeatDeadline",
                "Chandra, Toueg: Unreliable failure detectors for reliable distributed systems, JACM 1996, section 3",
                "silence / timeout",
                List.of(
                        threshold(
                                DetectorKind.HEARTBEAT_DEADLINE,
                                0.01,
                                "timeouts",
                                "so many timeouts of silence are suspicious"),
                        INTERVAL,
                        TIMEOUT));
    }

    private static DetectorDescription phiAccrual() {
        return new DetectorDescription(
                "PhiAccrual",
                "Hayashibara, Défago, Yared, Katayama: The phi accrual failure detector, SRDS 2004, section 4.3",
                "-log10(P(the next heartbeat comes later than now))",
                List.of(
                        threshold(
                                DetectorKind.PHI_ACCRUAL,
                                0.01,
                                "phi",
                                "higher is calmer and slower: 8 errs once in 10^8 intervals"),
                        INTERVAL,
                        new Quantity(
                                "firstIntervalMillis",
                                200,
                                1,
                                DAY,
                                "ms",
                                "mean of the first estimate, its deviation is a quarter of it"),
                        new Quantity(
                                "minStdDevMillis",
                                40,
                                0.001,
                                DAY,
                                "ms",
                                "floor of the deviation: a very regular sender is not suspected for one late packet"),
                        new Quantity(
                                "acceptablePauseMillis",
                                0,
                                0,
                                DAY,
                                "ms",
                                "added to the mean: pauses of the sender that are no failure"),
                        new Quantity(
                                "windowSize",
                                PhiAccrual.WINDOW_SIZE,
                                2,
                                10_000,
                                "samples",
                                "larger is steadier, smaller follows a change sooner"),
                        new Quantity("maxIntervalMillis", DAY, 1, DAY, "ms", "longer intervals are not added"),
                        new Choice(
                                "distribution",
                                "normal",
                                List.of("normal", "logistic", "exponential"),
                                "of the inter-arrival times")));
    }

    private static DetectorDescription chenEstimate() {
        return new DetectorDescription(
                "ChenEstimate",
                "Chen, Toueg, Aguilera: On the quality of service of failure detectors, IEEE ToC 51(5), 2002, section"
                        + " 6.3 (NFD-E)",
                "(now - expected arrival) / alpha",
                List.of(
                        threshold(
                                DetectorKind.CHEN_ESTIMATE,
                                0.01,
                                "margins",
                                "so many margins after the expected arrival are suspicious"),
                        INTERVAL,
                        new Quantity(
                                "windowSize",
                                ChenEstimate.WINDOW_SIZE,
                                1,
                                10_000,
                                "samples",
                                "larger is steadier; smaller follows a sender that is slower than planned"),
                        new Quantity(
                                "alphaMillis", 250, 0.001, DAY, "ms", "safety margin: higher is calmer and slower")));
    }

    private static DetectorDescription heartbeatPath() {
        return new DetectorDescription(
                "HeartbeatPath",
                "Aguilera, Chen, Toueg: Heartbeat: a timeout-free failure detector for quiescent reliable"
                        + " communication, WDAG 1997, section 5",
                "own rounds since the counter grew",
                List.of(
                        threshold(
                                DetectorKind.HEARTBEAT_PATH,
                                1,
                                "rounds",
                                "own rounds without growth; higher is calmer and slower"),
                        INTERVAL,
                        new Quantity(
                                "maxPathLength",
                                HeartbeatPath.PATH_LENGTH,
                                1,
                                PathHeartbeat.MAX_LENGTH,
                                "members",
                                "longer bridges more broken links, at k times the messages")));
    }

    private static DetectorDescription gossipCounter() {
        return new DetectorDescription(
                "GossipCounter",
                "van Renesse, Minsky, Hayden: A gossip-style failure detection service, Middleware 1998, section 2",
                "own rounds since the counter grew",
                List.of(
                        threshold(
                                DetectorKind.GOSSIP_COUNTER,
                                1,
                                "rounds",
                                "own rounds without growth; higher is calmer and slower, and must grow with the"
                                        + " logarithm of the members"),
                        INTERVAL));
    }
}
