package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.NewPodRules;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunOptions;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.operator.roster.WorkloadState;
import dev.fusebox.operator.roster.WrappedCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job's attempts, written as words. A word is SECONDS for an interrupted run, or SECONDS:ERROR, followed by any of
 * {@code #STEP}, {@code ^} for a new stage, {@code =EXITCODE}, {@code @POD} and {@code >NEXT}. The pod {@code a1x} is
 * the first of rank a, on node x. The word {@code lost@POD} is a pod that did not answer.
 */
final class Story {
    private static final Pattern WORD =
            Pattern.compile("(\\w+)(?::(\\w+))?(?:#(\\d+))?(\\^)?(?:=(\\d+))?(?:@(\\w+))?(?:>(\\w+))?");

    History history = History.EMPTY;
    long epoch;
    Instant now = Instant.EPOCH;
    NewPodRules newPod = NewPodRules.UNKNOWN;
    boolean recreatesAllPods;
    boolean needsRanks;
    boolean unhealthyDevice;
    boolean listedCondition;
    boolean closed;
    boolean ending;
    boolean firstRestart;
    int restarts;
    int userLimit;
    Set<Step> forbidden = Set.of();
    Set<Step> blocked = Set.of();
    Facts.HoldUp holdUp = Facts.HoldUp.NONE;
    final List<PodFact> others = new ArrayList<>();
    private String lastPod = "a1x";

    Story(String words) {
        WORD.matcher(words).results().forEach(this::add);
    }

    private void add(MatchResult word) {
        Optional<String> error = Optional.ofNullable(word.group(2));
        Optional<String> pod = Optional.ofNullable(word.group(6));
        lastPod = pod.orElse(lastPod);
        Attempt attempt = Attempt.unanswered(epoch, now, pod(lastPod));
        if (!word.group(1).equals("lost")) {
            long seconds = Long.parseLong(word.group(1));
            now = now.plusSeconds(seconds);
            epoch++;
            attempt = new Attempt(
                    epoch,
                    now,
                    error.isPresent() ? Attempt.End.FAILED : Attempt.End.INTERRUPTED,
                    new Attempt.Run(
                            seconds, Optional.ofNullable(word.group(3)).map(Long::valueOf), word.group(4) != null),
                    new Attempt.Failure(
                            error.hashCode(),
                            Integer.parseInt(Objects.requireNonNullElse(word.group(5), "1")),
                            Optional.empty()),
                    pod.map(this::pod).map(Attempt.Suspect::of));
        }
        history =
                history.with(attempt).with(attempt, Step.valueOf(Objects.requireNonNullElse(word.group(7), "RESTART")));
    }

    PodFact pod(String name) {
        RunRules rules = new RunRules(
                Optional.empty(),
                2,
                WorkloadState.RUNNING,
                false,
                false,
                false,
                false,
                Set.of(42),
                recreatesAllPods,
                newPod);
        return new TestingPod(name)
                .named(name)
                .on(name.substring(2))
                .labels(Map.of("batch.kubernetes.io/job-completion-index", name.substring(0, 1)))
                .ending(ending)
                .containers(new PodFact.Containers(false, OptionalInt.empty(), restarts, "", true, unhealthyDevice))
                .command(new CommandFact(
                        true,
                        true,
                        false,
                        0,
                        Optional.empty(),
                        Optional.of(new WrappedCommand("app", needsRanks, true)),
                        rules,
                        false,
                        RunOptions.NONE))
                .fact();
    }

    Attempt last() {
        return history.entries().getLast().attempt();
    }

    Story with(Consumer<Story> change) {
        change.accept(this);
        return this;
    }

    Recovery decide() {
        PodFact pod = pod(lastPod);
        Optional<Facts.Failed> failed = history.of(epoch)
                .map(History.Entry::attempt)
                .filter(last -> last.end() == Attempt.End.FAILED)
                .map(last -> new Facts.Failed(
                        last,
                        Optional.of(pod),
                        last.failure().exitCode(),
                        firstRestart,
                        last.suspect().map(any -> new Facts.Site(pod, listedCondition, closed, blocked)),
                        userLimit));
        List<PodFact> pods = Stream.concat(
                        others.stream(),
                        Stream.of(pod).filter(any -> pod.live() && last().end() != Attempt.End.UNANSWERED))
                .toList();
        return Ladder.decide(new Facts(history, epoch, now, pods, failed, holdUp, forbidden));
    }

    /** Returns the step, and the reasons of all that is due. */
    String answer() {
        Recovery answer = decide();
        return Stream.<Stream<?>>of(
                        Stream.of(answer.step()),
                        answer.handOver().map(HandOver::kind).stream(),
                        answer.orders().map(order -> order.removal().ground()),
                        answer.orders().flatMap(order -> order.removal().doubts().stream()))
                .flatMap(words -> words.map(Object::toString))
                .collect(Collectors.joining(" "));
    }
}
