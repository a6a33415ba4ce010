package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.client.EventReader.Raw;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EventReaderTest {
    private final AtomicLong clock = new AtomicLong(100);

    @Test
    void eventReaderEndsAnEventAtAnEmptyLineAndTimestampsItAtItsData() {
        assertThat(read("id: 7\nevent: fuse-burnt\ndata: {}\n\nid: 8\nevent: fuse-intact\ndata: {\"a\":1}\n\n"))
                .containsExactly(new Raw("7", "fuse-burnt", "{}", 100), new Raw("8", "fuse-intact", "{\"a\":1}", 101));
    }

    @Test
    void eventReaderSkipsCommentsAndUnknownFields() {
        assertThat(read(": beat\n\nretry: 10\nevent: x\n: beat\ndata: y\n\n"))
                .containsExactly(new Raw("", "x", "y", 100));
    }

    @Test
    void eventReaderDropsAnEventWithoutData() {
        assertThat(read("event: x\n\ndata: y\n\n")).containsExactly(new Raw("", "message", "y", 100));
    }

    @Test
    void eventReaderJoinsSeveralDataLinesWithNewlines() {
        assertThat(read("data: a\ndata\ndata:b\n\n")).containsExactly(new Raw("", "message", "a\n\nb", 102));
    }

    @Test
    void eventReaderDropsAnEventCutOffByTheEndOfTheStream() {
        assertThat(read("id: 7\nevent: fuse-burnt\ndata: {}\n")).isEmpty();
    }

    private List<Raw> read(String stream) {
        EventReader reader = new EventReader(clock::getAndIncrement);
        List<Raw> events = new ArrayList<>();
        stream.lines().forEach(line -> reader.read(line).ifPresent(events::add));
        return events;
    }
}
