package dev.fusebox.agent.operator;

import dev.fusebox.agent.wire.CallFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Logger;

/**
 * Logs when the operator accepts this agent, and why it does not. An open stream is no attachment yet, because a
 * refusal comes on it too. Each cause is logged once per outage. On the loop's thread.
 */
final class AttachmentLog {
    private static final String GOES_ON = ": trying again; failure detection still works";

    private final Logger log;
    /** The first description of each kind of failure in this outage, so that the problem's text is stable. */
    private final Map<String, String> failures = new HashMap<>();

    private String loggedRefusal = "";
    private String problem = "";
    private boolean accepted;

    AttachmentLog(Logger log) {
        this.log = log;
    }

    /** Returns why the latest attempt has failed; empty once one has succeeded, and before the first has ended. */
    String problem() {
        return problem;
    }

    /** Records a message of the operator that is no refusal. */
    void accepted() {
        if (!accepted) {
            accepted = true;
            loggedRefusal = "";
            failures.clear();
            problem = "";
            log.info("attached to the operator");
        }
    }

    /** Records a refusal that names the leader. */
    void redirected() {
        accepted = false;
    }

    void refused(String address, String reason) {
        accepted = false;
        problem = "the operator refuses this agent (" + reason + ") at " + address;
        if (!reason.equals(loggedRefusal)) {
            loggedRefusal = reason;
            log.warning(problem + GOES_ON);
        }
    }

    void failed(String address, CallFailure failure) {
        accepted = false;
        String what = "the operator at " + address + " (" + failure.text() + ")";
        if (failures.isEmpty()) {
            log.warning("cannot reach " + what + GOES_ON + failure.advice());
        } else if (!failures.containsKey(failure.kind())) {
            log.warning("still no connection to " + what + failure.advice());
        }
        problem = failures.computeIfAbsent(failure.kind(), kind -> "no connection to " + what + failure.advice());
    }
}
