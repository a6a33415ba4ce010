package dev.fusebox.lab.sim;

import dev.fusebox.lab.sim.report.RunReport;
import dev.fusebox.lab.sim.report.Timeline;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Small scenarios of tests. */
final class Scenarios {
    private Scenarios() {}

    /** Runs the YAML with a seed. */
    static RunReport run(String yaml, long seed) {
        return ScenarioRun.of(ScenarioFile.parse("test.yaml", yaml), seed);
    }

    /** Runs the YAML with a seed and returns the timeline. */
    static String timeline(String yaml, long seed) {
        StringWriter text = new StringWriter();
        ScenarioRun.of(ScenarioFile.parse("test.yaml", yaml), seed, new Timeline(new PrintWriter(text)));
        return text.toString();
    }
}
