package dev.fusebox.harness.audit;

import java.time.Instant;
import java.util.Locale;

/** An action of the operator on an object that it does not own. */
public sealed interface OperatorAction {
    Instant at();

    /** Returns a readable description. */
    String text();

    /** The actions on a pod. */
    enum Kind {
        EVICTED,
        DELETED,
        RESTARTED
    }

    /**
     * An action on a pod.
     *
     * @param node the pod's node
     */
    record ToPod(Instant at, Kind kind, String namespace, String pod, String uid, String node)
            implements OperatorAction {
        @Override
        public String text() {
            return kind.name().toLowerCase(Locale.ROOT) + " pod " + namespace + "/" + pod + " on " + node;
        }
    }

    /**
     * An action on a node.
     *
     * @param held whether the node has Fusebox's cordon, taint or ownership annotation afterwards
     * @param schedulable whether the node is uncordoned afterwards
     */
    record ToNode(Instant at, boolean held, boolean schedulable, String node, String uid) implements OperatorAction {
        @Override
        public String text() {
            return (held ? "cordoned or tainted node " : "released node ") + node;
        }
    }

    /** Any other request. */
    record Other(Instant at, String request) implements OperatorAction {
        @Override
        public String text() {
            return request;
        }
    }
}
