package dev.fusebox.operator.facts;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of the annotation by which Fusebox holds a node: {@code namespace/name/id} for a cordon, with
 * {@code .taint} appended for a taint, and with a space and the template for a remediation.
 *
 * <p>A stored mark without the suffix may be a taint's too, because releases up to 0.2.0 wrote none.
 *
 * @param group as {@code namespace/name}
 * @param id of the action
 * @param taint whether the action is known to be a taint
 * @param template empty unless the action is a remediation
 */
public record NodeMark(String group, String id, boolean taint, String template) {
    private static final Pattern FORM = Pattern.compile("([^/ ]+/[^/ ]+)/([^/ ]+?)(\\.taint)?(?: (.+))?");

    private static final String AVOID = "avoid";

    /** Returns the mark of a node that is only the scheduler's last choice. */
    public static NodeMark ofAvoidance(String group) {
        return new NodeMark(group, AVOID, true, "");
    }

    /** Returns whether the annotation's value is such a mark. */
    public static boolean isOfAvoidance(String text) {
        return text.endsWith("/" + AVOID + ".taint");
    }

    /** Returns the mark; empty if the text is empty or has an unknown form. */
    public static Optional<NodeMark> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new NodeMark(
                        parts.group(1),
                        parts.group(2),
                        parts.group(3) != null,
                        Optional.ofNullable(parts.group(4)).orElse("")))
                : Optional.empty();
    }

    /** Returns the namespace of the group. */
    public String namespace() {
        return group.substring(0, group.indexOf('/'));
    }

    /** Returns the annotation's value. */
    public String text() {
        return group + "/" + id + (taint ? ".taint" : "") + (template.isEmpty() ? "" : " " + template);
    }

    /** Returns whether the action was a cordon, given whether the node has Fusebox's taint now. */
    public boolean isOfCordon(boolean tainted) {
        return !taint && !tainted && template.isEmpty();
    }
}
