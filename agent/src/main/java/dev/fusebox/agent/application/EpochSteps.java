package dev.fusebox.agent.application;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the application's first and last step in the latest intact epoch of each group. On the loop's thread. */
public final class EpochSteps {
    private final Set<GroupEpoch> awaitingStep = new HashSet<>();
    private final Map<GroupEpoch, Step> first = new HashMap<>();
    private Optional<Step> last = Optional.empty();

    /** A step, and the monotonic time at which a process first reported it. */
    public record Step(long number, long atNanos) {}

    void onNotice(Notice notice) {
        GroupEpoch epoch = notice.groupEpoch();
        if (notice instanceof Notice.FuseIntact && !first.containsKey(epoch)) {
            forget(epoch.group());
            awaitingStep.add(epoch);
        } else if (notice instanceof Notice.FuseBurnt) {
            awaitingStep.remove(epoch);
        } else if (notice instanceof Notice.RemovedFromGroup) {
            forget(epoch.group());
        }
    }

    /** Records a report. A repeated number is no step, because a program that is stuck may go on reporting. */
    void record(long number, long nowNanos) {
        if (last.isEmpty() || last.get().number() != number) {
            Step step = new Step(number, nowNanos);
            last = Optional.of(step);
            awaitingStep.forEach(epoch -> first.put(epoch, step));
            awaitingStep.clear();
        }
    }

    /** Lets the next report count whatever its number, because the application starts again. */
    void restarted() {
        last = Optional.empty();
    }

    /** Returns the first step of each epoch that has had one. */
    public Map<GroupEpoch, Step> first() {
        return Map.copyOf(first);
    }

    /** Returns the latest step since the application last started. */
    public Optional<Step> last() {
        return last;
    }

    /** Returns the latest step, if the epoch has had one. */
    public Optional<Step> last(GroupEpoch epoch) {
        return last.filter(step -> first.containsKey(epoch));
    }

    private void forget(String group) {
        awaitingStep.removeIf(epoch -> epoch.group().equals(group));
        first.keySet().removeIf(epoch -> epoch.group().equals(group));
    }
}
