package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.RunAdvice;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the table's latest decision into the words that a story expects after {@code =>}. */
record Answers(StoryJob job) {

    /** Returns the answer about one topic. Without a topic, it is the rows that have matched, with their actions. */
    String about(String topic) {
        Actions actions = job.actions;
        Stream<String> parts = switch (topic) {
            case "" ->
                actions.matches().stream()
                        .map(match -> match.text() + " (" + match.rule().words() + ")");
            case "commands" ->
                new TreeMap<>(actions.commands())
                        .entrySet().stream().map(order -> order.getKey() + " " + words(order.getValue()));
            case "the order holds for" ->
                new TreeMap<>(actions.commands())
                        .entrySet().stream()
                                .map(order -> order.getKey()
                                        + (order.getValue().getExitEpoch() == 0
                                                ? " in any epoch"
                                                : " after epoch "
                                                        + order.getValue().getExitEpoch()));
            case "delayed" ->
                actions.replacements()
                        .flatMap(order -> order.removal().obstacles().stream()
                                .map(reason -> order.pod().name() + " by " + reason.text()));
            case "reasons" ->
                actions.replacements()
                        .map(order -> order.pod().name() + " "
                                + order.removal().ground().text());
            case "rounds" ->
                actions.replacements()
                        .map(order ->
                                order.pod().name() + " " + order.removal().id().round());
            case "probed" ->
                actions.probers().entrySet().stream()
                        .map(probed -> probed.getKey() + " by "
                                + (probed.getValue().isEmpty() ? "no peer" : String.join(" ", probed.getValue())));
            case "to avoid" ->
                actions.avoided().stream().map(one -> one.node() + (one.urgent() ? "" : " if the quota allows"));
            case "the incident says" -> actions.strongest().map(Remedy::sentence).stream();
            case "the epoch waits for" -> actions.epochWaitsFor().stream();
            case "events" -> takeEvents();
            case "stalled" ->
                job.stalls().first().map(stall -> Reason.camelCase(stall.kind().name())).stream();
            case "failures in a row" ->
                Stream.of(String.valueOf(job.state.attempts().streak()));
            case "failures without progress" ->
                Stream.of(String.valueOf(
                        Stretch.of(job.state.attempts()).failures().size()));
            case "seconds without progress" ->
                Stream.of(String.valueOf(Stretch.of(job.state.attempts()).seconds()));
            case "withdrawn" ->
                actions
                        .withdrawnSince()
                        .map(since -> "the last "
                                + Duration.between(since, job.wall()).toSeconds() + " s")
                        .stream();
            case "records" ->
                job.nodes.records.entrySet().stream()
                        .filter(node -> !node.getValue().entries().isEmpty())
                        .map(node -> node.getValue().entries().reversed().stream()
                                .map(entry -> Reason.camelCase(entry.what().name()))
                                .collect(Collectors.joining(" ", node.getKey() + " ", "")));
            case "minutes waited" ->
                Stream.of(String.valueOf(job.state.attempts().tries().waitedMinutes()));
            case "rungs" ->
                job.state.attempts().entries().stream()
                        .map(entry -> entry.next()
                                .map(rung -> Reason.camelCase(rung.name()))
                                .orElse("open"));
            default -> throw new IllegalArgumentException("Answers does not know the topic " + topic);
        };
        return parts.reduce((some, more) -> some + "; " + more).orElse("none");
    }

    private static String words(RunAdvice order) {
        return switch (order.getAction()) {
            case EXIT -> "exits with " + order.getExitCode();
            case STEP_ASIDE ->
                "steps aside"
                        + order.getRanks().getMembersList().stream()
                                .map(member -> " " + member.getName())
                                .collect(Collectors.joining("", order.hasRanks() ? " with the ranks of" : "", ""));
            case WAIT, UNRECOGNIZED -> "waits";
        };
    }

    /** Returns the events since the story last asked for them. */
    private Stream<String> takeEvents() {
        List<String> texts = job.events.stream()
                .map(event -> ((HealthEvent.SteppedAside) event).what())
                .toList();
        job.events.clear();
        return texts.stream();
    }
}
