package dev.fusebox.lab.table;

import java.util.function.Function;

/**
 * One row of the table.
 *
 * @param name the name on the command line
 * @param scenario a description of the scenario
 * @param bound the required result; empty if the row only reports a figure
 * @param measured runs the row
 */
record ResultTableRow(String name, String scenario, String bound, Function<ScenarioRunner, RowResult> measured) {}
