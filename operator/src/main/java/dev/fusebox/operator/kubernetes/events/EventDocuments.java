package dev.fusebox.operator.kubernetes.events;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

/** Builds the Kubernetes Event objects for an event: one for its subject, and one for the affected pod or node. Pure. */
final class EventDocuments {
    private static final int MAX_NOTE_BYTES = 1_000;

    /** The API server requires exactly six fractional digits. */
    private static final DateTimeFormatter MICROS = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private EventDocuments() {}

    /**
     * Returns the objects to create. A repeated event gets the same name on every replica.
     *
     * @param instance the name of the reporting replica
     */
    static List<Event> of(String namespace, Owner subject, GroupEvent event, String instance, Instant now) {
        ObjectReference main = new ObjectReferenceBuilder()
                .withApiVersion(subject.apiVersion())
                .withKind(subject.kind())
                .withNamespace(namespace)
                .withName(subject.name())
                .withUid(subject.uid())
                .build();
        Stream<ObjectReference> target = event.target().stream()
                .map(object -> new ObjectReferenceBuilder()
                        .withApiVersion("v1")
                        .withKind(object.kind())
                        .withNamespace(object.kind().equals("Node") ? null : namespace)
                        .withName(object.name())
                        .withUid(object.uid())
                        .build());
        return Stream.concat(Stream.of(main), target)
                .map(regarding -> document(regarding, event, instance, now))
                .toList();
    }

    static MicroTime time(Instant at) {
        return new MicroTime(MICROS.format(at));
    }

    private static Event document(ObjectReference regarding, GroupEvent event, String instance, Instant now) {
        String type = event.warning() ? "Warning" : "Normal";
        String content = String.join("\n", regarding.getUid(), type, event.reason(), event.message());
        return new EventBuilder()
                .withNewMetadata()
                .withName("fusebox-" + UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)))
                // Kubernetes keeps the events of cluster-scoped objects in the default namespace.
                .withNamespace(regarding.getNamespace() == null ? "default" : regarding.getNamespace())
                .endMetadata()
                .withRegarding(regarding)
                .withEventTime(time(now))
                .withReportingController("fusebox.dev/operator")
                .withReportingInstance(instance)
                .withAction(event.reason())
                .withReason(event.reason())
                .withType(type)
                .withNote(note(event.message()))
                .build();
    }

    /** Cuts the message after a whole character. The API server's limit counts bytes. */
    private static String note(String message) {
        CharBuffer text = CharBuffer.wrap(message);
        StandardCharsets.UTF_8.newEncoder().encode(text, ByteBuffer.allocate(MAX_NOTE_BYTES), true);
        return message.substring(0, text.position());
    }
}
