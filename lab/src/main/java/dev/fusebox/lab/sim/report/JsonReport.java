package dev.fusebox.lab.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.util.Map;

/** A report as one line of JSON. The keys are the names of the records' components, so these names are public. */
public final class JsonReport {
    private static final ObjectMapper JSON = new ObjectMapper().registerModule(new Jdk8Module());

    private JsonReport() {}

    /** Formats the report as one line, without a line terminator. */
    public static String line(RunReport report) {
        return JSON.valueToTree(report).toString();
    }

    /** Formats the summary as one line, without a line terminator. */
    public static String line(ScenarioSummary summary) {
        return JSON.valueToTree(Map.of("summary", summary)).toString();
    }
}
