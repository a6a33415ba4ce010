package dev.fusebox.agent.operator;

import dev.fusebox.agent.wire.ContactCodec;
import dev.fusebox.core.member.LastAnswer;
import java.util.Comparator;
import java.util.List;

/** Reports this member's last answers as a witness. On the loop's thread. */
final class LastAnswerReporter {
    private static final int MAX_ANSWERS = 64;

    private List<LastAnswer> reported = List.of();

    /** Makes the answers due again, for a new stream. */
    void reset() {
        reported = List.of();
    }

    boolean hasChanged(List<LastAnswer> answers) {
        return !answers.isEmpty() && !answers.equals(reported);
    }

    /** Returns the newest answers. One that is left out can only lengthen the operator's wait. */
    List<dev.fusebox.proto.v1.LastAnswer> report(List<LastAnswer> answers, long nowNanos) {
        reported = answers;
        return answers.stream()
                .sorted(Comparator.comparingLong(LastAnswer::atNanos).reversed())
                .limit(MAX_ANSWERS)
                .map(last -> ContactCodec.encode(last, nowNanos))
                .toList();
    }
}
