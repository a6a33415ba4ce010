package dev.fusebox.agent.roster;

import static dev.fusebox.agent.roster.StrictJsonObject.wrong;

import com.fasterxml.jackson.core.JsonParser;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects the fields of a roster file, in any order. Names and values match those of the FailureGroup. */
final class RosterFields {
    private static final Map<String, DetectorKind> DETECTORS =
            Arrays.stream(DetectorKind.values()).collect(Collectors.toMap(DetectorKind::specName, Function.identity()));

    private String group = "";
    private int epoch = 1;
    private int revision = 1;
    private Fate fate = Fate.NOTIFY;
    private boolean burnOnLeave;
    private DetectionSettings detection = DetectionSettings.DEFAULTS;
    private final List<RosterMember> members = new ArrayList<>();
    private int membersLine = 1;

    void read(JsonParser json) throws IOException, StrictJsonObject.InvalidJsonException {
        new StrictJsonObject(json, "the roster")
                .text("group", value -> group = value.strip())
                .number("epoch", value -> epoch = value)
                .number("revision", value -> revision = value)
                .field("fate", j -> fate = choice(j, "fate", Map.of("None", Fate.NONE, "Notify", Fate.NOTIFY)))
                .field("onLeave", j -> burnOnLeave = choice(j, "onLeave", Map.of("Continue", false, "Burn", true)))
                .field("detection", this::detection)
                .field("members", this::members)
                .required("group", "epoch", "members")
                .read();
    }

    /** Builds the roster. Throws {@link IllegalArgumentException} with the reason if the fields are inconsistent. */
    Roster roster() {
        return new Roster(new GroupEpoch(group, epoch), revision, members, detection, fate, burnOnLeave);
    }

    int membersLine() {
        return membersLine;
    }

    private void members(JsonParser json) throws IOException, StrictJsonObject.InvalidJsonException {
        membersLine = json.currentTokenLocation().getLineNr();
        StrictJsonObject.array(json, "members", Roster.MAX_MEMBERS, this::member);
    }

    private void member(JsonParser json) throws IOException, StrictJsonObject.InvalidJsonException {
        Map<String, String> texts = new TreeMap<>();
        int[] joinedRevision = {1};
        new StrictJsonObject(json, "the member")
                .text("id", value -> texts.put("id", value))
                .text("name", value -> texts.put("name", value))
                .text("address", value -> texts.put("address", value.strip()))
                .text("node", value -> texts.put("node", value))
                .text("zone", value -> texts.put("zone", value))
                .number("joinedRevision", value -> joinedRevision[0] = value)
                .required("id", "address")
                .read();
        String id = texts.getOrDefault("id", "");
        String address = texts.getOrDefault("address", "");
        if (PeerAddress.parse(address).isEmpty()) {
            throw wrong(json, "address of " + id + " must be an IP address and a port, not \"" + address + "\"");
        }
        try {
            members.add(new RosterMember(
                    new MemberId(id),
                    texts.getOrDefault("name", ""),
                    address,
                    texts.getOrDefault("node", ""),
                    texts.getOrDefault("zone", ""),
                    joinedRevision[0]));
        } catch (IllegalArgumentException outOfRange) {
            throw wrong(json, String.valueOf(outOfRange.getMessage()));
        }
    }

    private void detection(JsonParser json) throws IOException, StrictJsonObject.InvalidJsonException {
        DetectionSettings defaults = DetectionSettings.DEFAULTS;
        Map<String, Integer> numbers = new TreeMap<>();
        boolean[] burnOnLinkFailure = {false};
        DetectorKind[] detector = {defaults.detector()};
        StrictJsonObject object = new StrictJsonObject(json, "detection");
        for (String key : List.of(
                "heartbeatIntervalMilliseconds",
                "phiThresholdMilli",
                "observersPerMember",
                "indirectProbes",
                "suspicionTimeoutMilliseconds",
                "refusedTimeoutMilliseconds",
                "startupGraceSeconds",
                "unresponsiveTimeoutMilliseconds",
                "timeoutMilliseconds")) {
            object.number(key, value -> numbers.put(key, value));
        }
        object.field("detector", j -> detector[0] = choice(j, "detector", DETECTORS))
                .field(
                        "hang",
                        j -> new StrictJsonObject(j, "hang")
                                .number("reportAfterSeconds", value -> numbers.put("reportAfterSeconds", value))
                                .number("burnAfterSeconds", value -> numbers.put("burnAfterSeconds", value))
                                .number(
                                        "burnWhenAllWaitAfterSeconds",
                                        value -> numbers.put("burnWhenAllWaitAfterSeconds", value))
                                .number(
                                        "burnWhenLifelessAfterSeconds",
                                        value -> numbers.put("burnWhenLifelessAfterSeconds", value))
                                .read())
                .field(
                        "onLinkFailure",
                        j -> burnOnLinkFailure[0] = choice(j, "onLinkFailure", Map.of("Tolerate", false, "Burn", true)))
                .read();
        try {
            detection = new DetectionSettings(
                    detector[0],
                    numbers.getOrDefault("timeoutMilliseconds", defaults.timeoutMilliseconds()),
                    numbers.getOrDefault("heartbeatIntervalMilliseconds", defaults.heartbeatIntervalMilliseconds()),
                    numbers.getOrDefault("phiThresholdMilli", defaults.phiThresholdMilli()),
                    numbers.getOrDefault("observersPerMember", defaults.observersPerMember()),
                    numbers.getOrDefault("indirectProbes", defaults.indirectProbes()),
                    numbers.getOrDefault("suspicionTimeoutMilliseconds", defaults.suspicionTimeoutMilliseconds()),
                    numbers.getOrDefault("startupGraceSeconds", defaults.startupGraceSeconds()),
                    burnOnLinkFailure[0],
                    numbers.getOrDefault("unresponsiveTimeoutMilliseconds", defaults.unresponsiveTimeoutMilliseconds()),
                    new HangSettings(
                            numbers.getOrDefault(
                                    "reportAfterSeconds", defaults.hang().reportAfterSeconds()),
                            numbers.getOrDefault(
                                    "burnAfterSeconds", defaults.hang().burnAfterSeconds()),
                            numbers.getOrDefault("burnWhenAllWaitAfterSeconds", 0),
                            numbers.getOrDefault("burnWhenLifelessAfterSeconds", 0),
                            LearntLimit.NONE));
            detection = detection.withRefusedTimeout(
                    numbers.getOrDefault("refusedTimeoutMilliseconds", detection.refusedTimeoutMilliseconds()));
        } catch (IllegalArgumentException outOfRange) {
            throw wrong(json, String.valueOf(outOfRange.getMessage()));
        }
    }

    private static <T> T choice(JsonParser json, String key, Map<String, T> choices)
            throws IOException, StrictJsonObject.InvalidJsonException {
        T value = choices.get(json.getText());
        if (value == null) {
            throw wrong(
                    json,
                    key + " must be " + String.join(" or ", new TreeMap<>(choices).keySet()) + ", not "
                            + json.getText());
        }
        return value;
    }
}
