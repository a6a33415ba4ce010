package dev.fusebox.core.hang;

import dev.fusebox.core.hang.RankProcess.Operation;
import dev.fusebox.core.hang.RankProcess.State;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads ranks from text. Each is a state, or "name@group#sequence" for a waiting one, or "state:name@group#sequence".
 * A further "!name" is its usual collective in the group "world". That group has all ranks, and any other has two.
 */
final class TestingRanks {
    private static final Pattern RANK =
            Pattern.compile("(moving|waiting|working|elsewhere|silent|stopped|):?(\\w*)@?(\\w*)#?(\\d*)!?(\\w*)");

    private TestingRanks() {}

    static List<RankProcess> parse(String text) {
        String[] words = text.split(" +", -1);
        return IntStream.range(0, words.length)
                .mapToObj(rank -> rank(rank, words[rank], words.length))
                .toList();
    }

    private static RankProcess rank(int rank, String word, int worldSize) {
        MatchResult parts = RANK.matcher(word).results().findFirst().orElseThrow();
        State state = parts.group(1).isEmpty()
                ? State.WAITING
                : State.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
        int groupSize = parts.group(3).equals("world") ? worldSize : 2;
        return new RankProcess(
                rank,
                410 + rank,
                state,
                0,
                state == State.WAITING ? parts.group(2) + ".py:1" : "data.py:88",
                new Operation(parts.group(2), parts.group(3), groupSize, Long.parseLong("0" + parts.group(4)), ""),
                parts.group(5).isEmpty() ? Operation.NONE : new Operation(parts.group(5), "world", 0, 0, ""));
    }
}
