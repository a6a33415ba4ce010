package dev.fusebox.agent.local;

/**
 * One event for the application.
 *
 * @param id increasing, even across restarts of the agent; below 2^53
 * @param data one line of JSON
 */
record ServerSentEvent(long id, String name, String data) {
    /** Returns the event in the format of server-sent events. */
    String text() {
        return "id: " + id + "\nevent: " + name + "\ndata: " + data + "\n\n";
    }
}
