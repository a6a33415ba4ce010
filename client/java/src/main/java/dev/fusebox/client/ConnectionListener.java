package dev.fusebox.client;

/** Notified when a long-lived connection to the agent opens or is lost: once per outage, not once per retry. */
public interface ConnectionListener {
    void opened();

    /** Called when the connection is lost. The client keeps retrying. */
    void lost(AgentException why);

    /** Returns a listener that writes to the application's log. */
    static ConnectionListener logging() {
        System.Logger log = System.getLogger("dev.fusebox.client");
        return new ConnectionListener() {
            @Override
            public void opened() {
                log.log(System.Logger.Level.DEBUG, "connected to the agent");
            }

            @Override
            public void lost(AgentException why) {
                log.log(System.Logger.Level.WARNING, why.getMessage() + "; trying again");
            }
        };
    }
}
