package dev.fusebox.client;

import java.util.ArrayList;
import java.util.List;

/** Records connection events. */
final class Connections implements ConnectionListener {
    final List<String> heard = new ArrayList<>();

    @Override
    public void opened() {
        heard.add("opened");
    }

    @Override
    public void lost(AgentException why) {
        heard.add("lost: " + why.getMessage());
    }
}
