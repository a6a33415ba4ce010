package dev.fusebox.agent.http;

/** The body of a streaming response. On the loop's thread. */
public interface StreamingBody {
    /** Returns whether the connection accepts more data without buffering it. */
    boolean isWritable();

    void write(String text);

    /** Closes the connection; the listener is notified too. */
    void end();

    /** Receives the events of the connection. */
    interface Listener {
        /** Called when the connection becomes writable again. */
        void writable();

        /** Called once when either side has closed the connection. */
        void closed();
    }
}
