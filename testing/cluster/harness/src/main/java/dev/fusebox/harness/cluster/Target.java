package dev.fusebox.harness.cluster;

import java.util.List;

/** The target of a fault. */
public sealed interface Target {
    /** Returns the arguments that name the target to {@code ./fusebox cluster fault}. */
    List<String> words();

    record Node(String name) implements Target {
        @Override
        public List<String> words() {
            return List.of("node/" + name);
        }
    }

    record Pod(String namespace, String name) implements Target {
        @Override
        public List<String> words() {
            return List.of("pod/" + namespace + "/" + name);
        }
    }

    /** One container of a pod, for faults of processes. */
    record Container(String namespace, String pod, String name) implements Target {
        @Override
        public List<String> words() {
            return List.of("pod/" + namespace + "/" + pod, "--container", name);
        }
    }
}
