package dev.fusebox.measure.falsealarms;

import dev.fusebox.harness.observe.Alarm;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.observe.Percentiles;
import java.util.List;
import java.util.Locale;

/**
 * The results for one CPU request of the agents.
 *
 * @param loopMillis the CPU wait of the protocol thread, per agent and second
 * @param worstMillis the longest CPU wait of any thread, per agent and second
 * @param cores the mean CPU usage of one agent
 * @param others the mean number of cores used outside the nodes
 */
record BusyRow(
        String agentCpu,
        int minutes,
        List<Alarm> alarms,
        Percentiles loopMillis,
        Percentiles worstMillis,
        double cores,
        double others) {
    private static final String HEADER = "%-9s %7s %5s %8s %10s %6s %5s %5s %5s %9s %5s %5s %6s %10s%n";
    private static final String ROW = "%-9s %7d %5d %8d %10d %6d %5d %5d %5d %9d %5d %5d %6.2f %10.2f%n";

    static String header() {
        return String.format(
                Locale.ROOT,
                HEADER,
                "requested",
                "minutes",
                "burns",
                "verdicts",
                "suspicions",
                "loop50",
                "p90",
                "p99",
                "max",
                "worst50",
                "p99",
                "max",
                "used %",
                "other work");
    }

    static String legend() {
        return "requested, used: CPU of one agent. loop, worst: ms in a second that the protocol's"
                + " thread, and the worst of all, waited for a processor. other work: processors that"
                + " did something else than the cluster's nodes";
    }

    String text() {
        return String.format(
                Locale.ROOT,
                ROW,
                agentCpu,
                minutes,
                count(LoggedNotice.BURNT),
                count(LoggedNotice.FAILED),
                count(LoggedNotice.SUSPECTED),
                loopMillis.at(50),
                loopMillis.at(90),
                loopMillis.at(99),
                loopMillis.last(),
                worstMillis.at(50),
                worstMillis.at(99),
                worstMillis.last(),
                100 * cores,
                others);
    }

    BusyRow with(List<Alarm> all) {
        return new BusyRow(agentCpu, minutes, all, loopMillis, worstMillis, cores, others);
    }

    boolean hasNoFalseAlarm() {
        return count(LoggedNotice.BURNT) + count(LoggedNotice.FAILED) == 0;
    }

    private long count(String event) {
        return alarms.stream().filter(one -> one.event().equals(event)).count();
    }
}
