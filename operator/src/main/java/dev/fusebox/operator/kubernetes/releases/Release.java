package dev.fusebox.operator.kubernetes.releases;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of the fields that the operator writes, by the release that added them. Oldest first. Pure. */
enum Release {
    V0_3(
            3,
            true,
            "status.runTime status.hang.processes status.incidents.timeline",
            "status.incidents.how status.incidents.members status.incidents.lastStep status.incidents.resumedStep"),
    V0_4(
            4,
            true,
            "spec.remediation.replace status.protection status.problems status.hang.since status.timeLost.hangs"
                    + " status.timeLost.measuredInterruptions status.timeLost.remainder"
                    + " status.timeLost.ongoing.awaitsProgress",
            "status.hang.seconds"),
    V0_5(5, false, "status.fence status.recovery", ""),
    V0_6(6, true, "status.incidents.votes", "");

    private static final Pattern PATH = Pattern.compile("\\b(spec|status)(\\.\\w+)+");

    /** The index or key that the API server puts into the path of a list's item. */
    private static final Pattern ITEM = Pattern.compile("(?<=\\w)\\[[^\\[\\]]*](?=\\.)");

    private final int minor;
    private final boolean keptOnceStored;
    private final String fields;
    private final String details;

    /**
     * Creates a row. Paths are separated by spaces.
     *
     * @param keptOnceStored whether stored fields are still written while the replicas' images differ
     * @param fields the paths that show that a status is of this release
     * @param details further paths, which are removed with them
     */
    Release(int minor, boolean keptOnceStored, String fields, String details) {
        this.minor = minor;
        this.keptOnceStored = keptOnceStored;
        this.fields = fields;
        this.details = details;
    }

    /** Returns the release that added the field at that path, or one that contains it. */
    static Optional<Release> of(String path) {
        return Stream.of(values())
                .filter(release -> release.paths().anyMatch(own -> (path + ".").startsWith(own + ".")))
                .findFirst();
    }

    /** Returns the oldest release of which a text names a field. A path that the table lacks counts as one of 0.4.0. */
    static Release oldestNamedIn(String text) {
        return PATH.matcher(ITEM.matcher(text).replaceAll(""))
                .results()
                .map(path -> of(path.group()).orElse(V0_4))
                .min(Comparator.naturalOrder())
                .orElse(values()[values().length - 1]);
    }

    /** Returns the paths in the spec, which an older definition would drop without an error. */
    static Stream<String> specPaths() {
        return Stream.of(values()).flatMap(Release::paths).filter(path -> path.startsWith("spec."));
    }

    static boolean anyIsIn(FailureGroupStatus status) {
        return Stream.of(values()).anyMatch(release -> release.isIn(status));
    }

    boolean isIn(FailureGroupStatus status) {
        return Stream.of(fields.split(" ")).anyMatch(path -> StatusFields.isSet(status, path));
    }

    /** Returns whether this release's fields are written while the replicas' images differ. */
    boolean isKeptIn(FailureGroupStatus stored) {
        return keptOnceStored && isIn(stored);
    }

    /** Returns the status without the fields of this release and of later ones. */
    FailureGroupStatus removeFrom(FailureGroupStatus status) {
        return StatusFields.without(
                status,
                Stream.of(values()).filter(other -> other.minor >= minor).flatMap(Release::paths));
    }

    /** Returns the status without the fields of this release. */
    FailureGroupStatus removeOwnFrom(FailureGroupStatus status) {
        return StatusFields.without(status, paths());
    }

    /** Returns whether a version, or the tag of an image, names an earlier release. */
    boolean isLaterThan(String versionOrImage) {
        return IntStream.range(1, minor)
                .anyMatch(earlier -> versionOrImage.matches("(.*:)?0\\." + earlier + "\\.[^/]*"));
    }

    private Stream<String> paths() {
        return Stream.of((fields + " " + details).split(" "));
    }
}
