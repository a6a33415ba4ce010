package dev.fusebox.swarm.measure;

/** Receives progress messages. */
@FunctionalInterface
public interface Lines {
    void say(String line);
}
