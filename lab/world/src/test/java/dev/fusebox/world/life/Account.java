package dev.fusebox.world.life;

import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** What one rival has lost in a life. Times are seconds from its start, and the losses of two jobs are added up. */
final class Account {
    final List<Loss> losses = new ArrayList<>();
    final List<Call> calls = new ArrayList<>();

    /** The broken promises: a rank that ran twice, or a failure that was not told. */
    final List<String> violations = new ArrayList<>();

    /** The broken rules about slow nodes. */
    final List<SlownessReferee.Finding> findings = new ArrayList<>();

    /** How often the job was reported as slower, and how often a person has looked into its pace. */
    int alerts;

    int looks;

    /** The alerts for a slowdown whose earlier alert has ended although the job stayed slower. */
    int repeatedAlerts;

    /** How often Fusebox has interrupted the running job, and has taken a pod off a node that was only slow. */
    int interruptions;

    int slowNodesLeft;

    /** For how long sound nodes took no pods, and how long they were a last choice. */
    double closedSeconds;

    double avoidedSeconds;

    /** How long the first job has held its nodes after a bug came; empty if it still did when the life was cut off. */
    OptionalInt bugSeconds = OptionalInt.empty();

    /**
     * The time that one fault has cost one job, up to the next fault or a call for a person.
     *
     * @param unsavedSeconds the work since the last checkpoint, which comes on top. It is luck, so only the sums count it
     */
    record Loss(Kind kind, int at, double seconds, double unsavedSeconds) {
        Loss(Kind kind, int at, double seconds) {
            this(kind, at, seconds, 0);
        }
    }

    /** A call for a person, after a fault of that kind and time. */
    record Call(Kind kind, int faultAt, int at, boolean jobFailed) {}

    /** Returns the losses and calls after the faults that the condition picks by their kind and time. */
    Account after(BiPredicate<Kind, Integer> picks) {
        Account part = new Account();
        losses.stream().filter(loss -> picks.test(loss.kind(), loss.at())).forEach(part.losses::add);
        calls.stream().filter(call -> picks.test(call.kind(), call.faultAt())).forEach(part.calls::add);
        return part;
    }

    Stream<Loss> of(Kind kind) {
        return losses.stream().filter(loss -> loss.kind() == kind);
    }

    long callsAfter(Kind kind) {
        return calls.stream().filter(call -> call.kind() == kind).count();
    }

    double meanSeconds(Kind kind) {
        return of(kind).mapToDouble(Loss::seconds).average().orElse(0);
    }

    /** Returns what the fault of another rival's loss has cost here. If it hit no job here, that is the least of its kind. */
    double secondsFor(Loss other) {
        return of(other.kind())
                .filter(loss -> loss.at() == other.at())
                .mapToDouble(Loss::seconds)
                .findFirst()
                .orElseGet(
                        () -> of(other.kind()).mapToDouble(Loss::seconds).min().orElse(0));
    }

    /** Returns the time lost to slow nodes, with the restarts and unsaved work of the moves and drains for them. */
    double lostToSlowNodes() {
        return after((kind, _) -> kind == Kind.SLOW_NODE).lostBefore(Integer.MAX_VALUE);
    }

    /** Returns all time lost before that moment, with the waits for a person. */
    double lostBefore(int at) {
        return losses.stream()
                        .filter(loss -> loss.at() <= at)
                        .mapToDouble(loss -> loss.seconds() + loss.unsavedSeconds())
                        .sum()
                + calls.stream().filter(call -> call.at() <= at).count() * SimulatedJob.PERSON_SECONDS;
    }
}
