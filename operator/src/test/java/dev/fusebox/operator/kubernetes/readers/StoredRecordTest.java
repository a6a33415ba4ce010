package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeRecord.Entry;
import dev.fusebox.operator.facts.NodeRecord.What;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredRecordTest {
    private static final Instant AT = Instant.parse("2027-01-03T10:00:00Z");
    private static final String CRASH =
            "{\"at\":\"2027-01-03T10:00:00Z\",\"what\":\"Crash\",\"group\":\"ml/train\",\"boot\":\"1f3a9c02\"}";

    @ParameterizedTest
    @CsvSource({
        "CRASH, Crash",
        "HANG, Hang",
        "BROKEN_LINK, BrokenLink",
        "LOST_POD, LostPod",
        "REFUSED_POD, RefusedPod",
        "UNREADY, Unready",
        "LEFT, Left",
        "NO_ROOM, NoRoom",
        "WORKED, Worked"
    })
    void entryIsStoredUnderItsPublicNameAndReadBack(What what, String name) {
        List<Entry> entries = List.of(new Entry(AT, what, "ml/train", "1f3a9c02"));
        String text = "[" + CRASH.replace("Crash", name) + "]";

        assertThat(StoredRecord.text(new NodeRecord("another", entries))).contains(text);
        assertThat(StoredRecord.read(text)).isEqualTo(entries);
    }

    @Test
    void emptyRecordNeedsNoAnnotation() {
        assertThat(StoredRecord.text(NodeRecord.EMPTY)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "7", "bad node", "[", "{}", "[null, 1, [], {}]", CRASH, "[" + CRASH})
    void damagedTextHasNoEntries(String text) {
        assertThat(StoredRecord.read(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Crash, Flood",
        "ml/train, train",
        "ml/train, ml/a b",
        "2027-01-03T10:00:00Z, yesterday",
        "2027-01-03, 1969-01-03",
        "2027-01-03, +999999999-12-31"
    })
    void unreadableEntryIsLeftOutAndTheOthersStay(String good, String bad) {
        assertThat(StoredRecord.read("[" + CRASH.replace(good, bad) + "," + CRASH + "]"))
                .containsExactly(new Entry(AT, What.CRASH, "ml/train", "1f3a9c02"));
    }

    @Test
    void overlongListIsCutToTheLimit() {
        assertThat(StoredRecord.read(Collections.nCopies(100, CRASH).toString()))
                .hasSize(NodeRecord.MAX_ENTRIES);
    }
}
