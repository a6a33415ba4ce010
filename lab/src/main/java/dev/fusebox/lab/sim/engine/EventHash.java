package dev.fusebox.lab.sim.engine;

/** A rolling 64-bit hash over all events of a run, in order. Equal hashes indicate identical runs. */
public final class EventHash {
    private long value = 0x243F6A8885A308D3L;

    /** Mixes a value into the hash. */
    public void add(long word) {
        value = (Long.rotateLeft(value, 5) ^ word) * 0x9E3779B97F4A7C15L;
        value ^= value >>> 29;
    }

    /** Returns the current hash. */
    public long value() {
        return value;
    }

    /** Returns the current hash as 16 hexadecimal digits. */
    public String hex() {
        return "%016x".formatted(value);
    }
}
