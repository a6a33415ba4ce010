package dev.fusebox.core.hang;

/** What the samples so far say about one connection: whether it carries work, and in which directions. */
final class ConnectionHistory {
    /** A sample is busy from this many bytes or segments on.  */
    private static final long BUSY_BYTES = 1_024;

    private static final long BUSY_SEGMENTS = 20;
    /** Work is at least this fraction of the traffic on the member's busiest connection. */
    private static final long WORK_DIVISOR = 100;
    /** A direction counts if it is used in at least this fraction of the other direction's samples. */
    private static final long DIRECTION_DIVISOR = 4;

    private Sample.Connection latest;
    private boolean moved;
    private long sent;
    private long received;
    private long busySamples;
    private long busyBytes;
    private long sendingSamples;
    private long receivingSamples;
    private int movesInPause;
    private boolean background;

    ConnectionHistory(Sample.Connection first) {
        this.latest = first;
    }

    Sample.Connection latest() {
        return latest;
    }

    void update(Sample.Connection now) {
        sent = now.sentBytes() - latest.sentBytes();
        received = now.receivedBytes() - latest.receivedBytes();
        moved = sent + received > 0;
        sendingSamples += sent > 0 ? 1 : 0;
        receivingSamples += received > 0 ? 1 : 0;
        if (sent + received >= BUSY_BYTES || now.segments() - latest.segments() >= BUSY_SEGMENTS) {
            busySamples++;
            busyBytes += sent + received;
        }
        latest = now;
    }

    /** Returns whether data has moved since the previous sample. */
    boolean moved() {
        return moved;
    }

    /** Returns the bytes sent since the previous sample. */
    long sentBytes() {
        return sent;
    }

    /** Returns the bytes received since the previous sample. */
    long receivedBytes() {
        return received;
    }

    /** Returns the mean size of a busy sample; 0 before the second, since one transfer is no steady work. */
    long bytesPerSample() {
        return busySamples < 2 ? 0 : busyBytes / busySamples;
    }

    boolean carriesWork(long busiestBytesPerSample) {
        return bytesPerSample() > busiestBytesPerSample / WORK_DIVISOR;
    }

    boolean isTwoWay() {
        return Math.min(sendingSamples, receivingSamples) * DIRECTION_DIVISOR
                > Math.max(sendingSamples, receivingSamples);
    }

    /** Records whether the member's work has moved in the same sample. */
    void onWork(boolean workMoved) {
        movesInPause = workMoved ? 0 : movesInPause + (moved ? 1 : 0);
        background |= movesInPause >= 2;
    }

    /** Returns whether the connection goes on while the work stands still, as polls from another thread do. */
    boolean isBackground() {
        return background || (moved && movesInPause > 0);
    }
}
