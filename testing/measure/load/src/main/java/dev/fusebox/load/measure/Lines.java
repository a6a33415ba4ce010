package dev.fusebox.load.measure;

/** Receives progress messages. */
@FunctionalInterface
public interface Lines {
    void say(String line);
}
