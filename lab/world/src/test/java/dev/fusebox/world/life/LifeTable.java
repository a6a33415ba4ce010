package dev.fusebox.world.life;

import dev.fusebox.world.life.Fault.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the accounts of the rivals side by side, as a Markdown table. */
final class LifeTable {
    private final Lives lives;
    private final StringBuilder text = new StringBuilder();

    private LifeTable(Lives lives) {
        this.lives = lives;
    }

    static String of(Lives lives) {
        LifeTable table = new LifeTable(lives);
        table.write();
        return table.text.toString();
    }

    private void write() {
        Settings settings = lives.settings();
        text.append("%d faults in %d days, on %d servers of which %d are spares\n\n"
                .formatted(lives.faults().size(), settings.days(), settings.allServers(), settings.spares()));
        line("", rival -> rival.title);
        line("---", rival -> "---:");
        row("calls for a person", account -> String.valueOf(account.calls.size()));
        row("hours lost in all", account -> tenths(account.lostBefore(Integer.MAX_VALUE) / 3_600));
        row("- to slow nodes", account -> tenths(account.lostToSlowNodes() / 3_600));
        row("- apart from slow nodes", account -> tenths(secondsApartFromSlowNodes(account) / 3_600));
        row("- of these, unsaved work", account -> tenths(unsavedSeconds(account) / 3_600));
        row("alerts, looks into the pace", account -> account.alerts + ", " + account.looks);
        row("slow nodes left, in a running job", account -> account.slowNodesLeft + ", " + account.interruptions);
        List<Kind> kinds = Arrays.stream(Kind.values())
                .filter(kind -> lives.accounts().values().stream()
                        .anyMatch(account -> account.of(kind).findAny().isPresent()))
                .toList();
        line("minutes for one fault (faults, calls)", rival -> "");
        kinds.forEach(kind -> row("- " + kind.text(), account -> cost(account, kind)));
        line("the same in the first, last quarter", rival -> "");
        kinds.forEach(kind -> row(
                "- " + kind.text(),
                account -> costInQuarter(account, kind, 0) + ", " + costInQuarter(account, kind, 3)));
        row("hours of sound nodes closed", account -> tenths(account.closedSeconds / 3_600));
        row("hours of sound nodes avoided", account -> tenths(account.avoidedSeconds / 3_600));
        row(
                "minutes that a bug holds the nodes",
                account -> account.bugSeconds.isPresent()
                        ? tenths(account.bugSeconds.getAsInt() / 60.0)
                        : "over " + Life.BUG_SECONDS / 60);
        line(
                "ranks twice, or failures untold",
                rival -> rival == Rival.FUSEBOX
                        ? String.valueOf(lives.of(rival).violations.size())
                        : "");
    }

    private static String cost(Account account, Kind kind) {
        return tenths(account.meanSeconds(kind) / 60) + " (" + account.of(kind).count() + ", "
                + account.callsAfter(kind) + ")";
    }

    private static double secondsApartFromSlowNodes(Account account) {
        return account.lostBefore(Integer.MAX_VALUE) - account.lostToSlowNodes();
    }

    private static double unsavedSeconds(Account account) {
        return account.losses.stream().mapToDouble(Account.Loss::unsavedSeconds).sum();
    }

    private String costInQuarter(Account account, Kind kind, int quarter) {
        OptionalDouble mean = account.of(kind)
                .filter(loss -> 4L * loss.at() / lives.settings().seconds() == quarter)
                .mapToDouble(Account.Loss::seconds)
                .average();
        return mean.isPresent() ? tenths(mean.getAsDouble() / 60) : "none";
    }

    private void row(String title, Function<Account, String> cell) {
        line(title, rival -> cell.apply(lives.of(rival)));
    }

    private void line(String title, Function<Rival, String> cell) {
        text.append(lives.accounts().keySet().stream()
                .map(rival -> " %16s |".formatted(cell.apply(rival)))
                .collect(Collectors.joining("", "| %-38s |".formatted(title), "\n")));
    }

    private static String tenths(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }
}
