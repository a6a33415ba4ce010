package dev.fusebox.world.life;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code lab/world/run innocent}. It exits with 1 if a month fails, and with 2 after bad input. */
public final class InnocentCommand {
    private InnocentCommand() {}

    /** Takes the folder for the timelines of failed months and of a single one, and then the seeds. */
    public static void main(String[] words) {
        String[] ends = words.length == 2 && words[1].matches("\\d{1,9}(-\\d{1,9})?")
                ? words[1].split("-", -1)
                : new String[] {"1", "0"};
        int first = Integer.parseInt(ends[0]);
        int last = Integer.parseInt(ends[ends.length - 1]);
        if (first > last) {
            System.err.println("lab/world/run: innocent needs a seed or a rising range of seeds, such as 0-19");
            System.exit(2);
        }
        List<Integer> failed = new ArrayList<>();
        int alerts = 0;
        for (int seed = first; seed <= last; seed++) {
            InnocentMonth month = InnocentMonth.play(seed);
            System.out.println(month);
            alerts += month.account().alerts;
            if (!month.failures().isEmpty()) {
                failed.add(seed);
            }
            if (first == last || failed.contains(seed)) {
                LifeCommand.write(Path.of(words[0]), seed + ".txt", month.timeline());
            }
        }
        System.out.printf("%d months with %d alerts; %d fail: %s%n", last - first + 1, alerts, failed.size(), failed);
        if (first == last || !failed.isEmpty()) {
            System.out.println("The timelines are in " + words[0] + ".");
        }
        System.exit(failed.isEmpty() ? 0 : 1);
    }
}
