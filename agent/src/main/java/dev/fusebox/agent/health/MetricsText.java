package dev.fusebox.agent.health;

import dev.fusebox.agent.count.Histogram;

/** Builds a page in the text format of Prometheus (version 0.0.4). */
final class MetricsText {
    private final StringBuilder page = new StringBuilder(4_096);

    void head(String name, String type, String help) {
        page.append("# HELP ").append(name).append(' ').append(help).append('\n');
        page.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /** Appends a sample. {@code labels} is the text between the braces, or empty. */
    void sample(String name, String labels, double value) {
        page.append(name);
        if (!labels.isEmpty()) {
            page.append('{').append(labels).append('}');
        }
        page.append(' ');
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            page.append((long) value);
        } else {
            page.append(value);
        }
        page.append('\n');
    }

    /** Appends a sample, unless its value is zero. */
    void sampleUnlessZero(String name, String labels, double value) {
        if (value != 0) {
            sample(name, labels, value);
        }
    }

    /** Appends the samples of a histogram. */
    void samples(String name, Histogram histogram) {
        for (int i = 0; i < histogram.boundsSeconds().size(); i++) {
            sample(
                    name + "_bucket",
                    label("le", histogram.boundsSeconds().get(i).toString()),
                    histogram.bucket(i));
        }
        sample(name + "_bucket", label("le", "+Inf"), histogram.count());
        sample(name + "_sum", "", histogram.sumSeconds());
        sample(name + "_count", "", histogram.count());
    }

    /** Appends a metric with one sample. */
    void single(String name, String type, String help, double value) {
        head(name, type, help);
        sample(name, "", value);
    }

    /** Formats a label, escaping its value. */
    static String label(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }

    @Override
    public String toString() {
        return page.toString();
    }
}
