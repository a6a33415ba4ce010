package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;

/** How members are watched. */
@ValidationRule(
        value = "self.suspicionTimeoutMilliseconds >= self.heartbeatIntervalMilliseconds",
        message =
                "suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds, because a suspected member needs one interval to answer: raise it, or shorten the interval")
@ValidationRule(
        value =
                "self.detector != 'HeartbeatDeadline' || self.timeoutMilliseconds >= self.heartbeatIntervalMilliseconds",
        message =
                "timeoutMilliseconds must be at least heartbeatIntervalMilliseconds under HeartbeatDeadline, because between two heartbeats every member is silent: raise it, or shorten the interval")
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DetectionSpec {
    @Default("\"PhiAccrual\"")
    @JsonPropertyDescription("The failure detector that observers run.")
    public Detector detector = Detector.PhiAccrual;

    @Min(50)
    @Max(10000)
    @Default("200")
    @JsonPropertyDescription("Time between a member's heartbeats. 50 to 10000 ms.")
    public Integer heartbeatIntervalMilliseconds = 200;

    @Min(10)
    @Max(60000)
    @Default("1000")
    @JsonPropertyDescription(
            "How long the detectors Ping and HeartbeatDeadline wait for a reply or heartbeat. 10 to 60000 ms.")
    public Integer timeoutMilliseconds = 1000;

    @Min(1000)
    @Max(300000)
    @Default("8000")
    @JsonPropertyDescription("Suspicion level, in thousandths, at which an observer probes under PhiAccrual. In its"
            + " model, a healthy member reaches 8000 once in 10^8 intervals. 1000 to 300000.")
    public Integer phiThresholdMilli = 8000;

    @Min(1)
    @Max(16)
    @Default("5")
    @JsonPropertyDescription("Target number of observers per member, on other nodes if possible. 1 to 16.")
    public Integer observersPerMember = 5;

    @Min(0)
    @Max(10)
    @Default("3")
    @JsonPropertyDescription("The most helpers that probe a suspected member for an observer. 0 to 10.")
    public Integer indirectProbes = 3;

    @Min(50)
    @Max(60000)
    @Default("250")
    @JsonPropertyDescription("How long observers must miss a member before it is declared failed; at least"
            + " 1500 ms on a bad link. It grows, up to 16 s, for a member that answered right after such a verdict."
            + " With fusebox-run, 250 counts as unset, and becomes unresponsiveTimeoutMilliseconds, kept within 250 to"
            + " 10000. 50 to 60000 ms.")
    public Integer suspicionTimeoutMilliseconds = 250;

    @Min(0)
    @Max(60000)
    @JsonPropertyDescription(
            "Takes the place of suspicionTimeoutMilliseconds if a member's host refuses connections, as after a kill. Without it, the wait is 0, or suspicionTimeoutMilliseconds if you set that above 250. 0 to 60000 ms.")
    public Integer refusedTimeoutMilliseconds;

    @Min(0)
    @Max(60000)
    @Default("2000")
    @JsonPropertyDescription("How long a process may be silent while its host still accepts connections; it may be"
            + " short of CPU. Recent stalls or a late join raise it, up to 10 s. It counts towards the part of"
            + " suspicionTimeoutMilliseconds above 250. With fusebox-run, 2000 counts as unset, and becomes 60000, or"
            + " 20000 in a group with readiness. 0 to 60000 ms.")
    public Integer unresponsiveTimeoutMilliseconds = 2000;

    @Min(1)
    @Max(3600)
    @Default("30")
    @JsonPropertyDescription("Time for a new member's first answer, before it is reported missing. 1 to 3600 s.")
    public Integer startupGraceSeconds = 30;

    @Default("\"Tolerate\"")
    @JsonPropertyDescription("Whether the fuse burns if only some observers cannot reach a member. Under Tolerate, it"
            + " can still burn if several keep missing it through their helpers too.")
    public OnLinkFailure onLinkFailure = OnLinkFailure.Tolerate;

    @JsonPropertyDescription("How each agent checks its application. Without it, the lifeline or a container's restart"
            + " can still show a failure.")
    public ApplicationSpec application;

    @JsonPropertyDescription(
            "When a job that makes no progress is reported, and when that burns the fuse. Changes apply at once.")
    public HangSpec hang;

    /** Failure detectors. */
    public enum Detector {
        Ping,
        HeartbeatDeadline,
        PhiAccrual,
        ChenEstimate,
        HeartbeatPath,
        GossipCounter
    }

    /** What a broken link does. */
    public enum OnLinkFailure {
        Tolerate,
        Burn
    }
}
