package dev.fusebox.agent.operator;

import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;

/** Receives the operator's commands that are meant for the pod rather than the member. On the loop's thread. */
public interface OperatorCommandListener {
    /** Applies the pod rules of a group's newest roster. */
    void rules(PodRules rules);

    /** Takes the error that ended the group's previous epoch. */
    default void firstError(String group, FirstError error) {}

    /** Receives the operator's finding about the group's latest burnt epoch. */
    default void blame(String group, Blame blame) {}

    /** Takes the longest grace of the group's supervisors. */
    default void longestGrace(String group, int milliseconds) {}

    /** Takes the hard lease of a roster, before the member gets that; 0 for none. */
    default void hardLease(Roster roster, int milliseconds) {}

    /** Takes the answer to {@link OperatorLink#askForContact}. */
    default void contactConfirmed(GroupEpoch epoch, long sentNanos) {}

    /** Takes what a group waits for before its next epoch. */
    default void barrier(BarrierStatus status) {}

    /** Takes what the workload means for a command that a label wraps. */
    default void advise(RunAdvice advice) {}

    /** Takes what a group asks of the readiness probe. */
    default void readinessRule(ReadinessRule rule) {}

    /** Handles a stream that has opened, before the hello is sent on it. */
    default void attaching() {}

    /** Handles each message of the operator that is no refusal. */
    default void accepted() {}

    /** Handles a refusal of the stream. */
    default void refused() {}

    /** Handles the end of a stream to the operator. */
    default void detached() {}

    /** Takes whether the pod can end with its application, as in a Job. */
    default void podMayFinish(boolean mayFinish) {}

    /** Takes the answer to {@link OperatorLink#askAboutExit}. */
    default void exitAnswered(long number, boolean planned) {}

    /** Handles the removal of a group. */
    void removed(String group);

    void order(RestartOrder order);

    /** Replaces the list of case subjects to probe. */
    void watch(List<CaseSubject> subjects);
}
