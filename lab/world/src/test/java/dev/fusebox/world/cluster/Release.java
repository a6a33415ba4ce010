package dev.fusebox.world.cluster;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Set;

/** The release that a pod behaves as. Its agent has today's classes, but neither sends nor reads a later field. */
public enum Release {
    V0_3,
    V0_4,
    CURRENT;

    private static final Set<String> AFTER_0_4 =
            Set.of("departures", "ends_epoch", "took_part", "stays_witness", "asks_finished");

    private static final Set<String> AFTER_0_3 = Set.of("hard_leases", "whole_silence");

    /** Returns the message without the fields that this release does not know. */
    @SuppressWarnings("unchecked") // A message's builder builds its own type.
    <M extends Message> M known(M message) {
        if (this == CURRENT) {
            return message;
        }
        Message.Builder copy = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (AFTER_0_4.contains(field.getName()) || (this == V0_3 && AFTER_0_3.contains(field.getName()))) {
                copy.clearField(field);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                copy.setField(
                        field,
                        value instanceof List<?> all
                                ? all.stream().map(one -> known((Message) one)).toList()
                                : known((Message) value));
            }
        });
        return (M) copy.build();
    }
}
