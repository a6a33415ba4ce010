package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.kubernetes.requests.Read;
import java.util.function.Supplier;

/** Reads a value when it is first needed after {@link #expire}. A failed read keeps the last value. Not thread-safe. */
final class CachedRead<T> implements Supplier<Read<T>> {
    private final Supplier<Read<T>> source;
    private Read<T> value = new Read.Unknown<>("");
    private boolean expired = true;

    CachedRead(Supplier<Read<T>> source) {
        this.source = source;
    }

    void expire() {
        expired = true;
    }

    @Override
    public Read<T> get() {
        if (expired) {
            expired = false;
            Read<T> now = source.get();
            if (!(now instanceof Read.Unknown<T>) || value.found().isEmpty()) {
                value = now;
            }
        }
        return value;
    }
}
