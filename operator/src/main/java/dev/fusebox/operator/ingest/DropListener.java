package dev.fusebox.operator.ingest;

/** Is notified of dropped messages. Called on any thread; must not block. */
public interface DropListener {
    /**
     * Handles one dropped message.
     *
     * @param uid the sender's pod UID; empty if unknown
     */
    void dropped(String uid, DropReason reason);
}
