package dev.fusebox.lab.sim.scenario;

import dev.fusebox.lab.text.BadInput;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/** Builds error messages with file name and line number. A message is always one line, whatever the file contains. */
record YamlSource(String file) {
    private static final int LONGEST_SHOWN = 60;

    /** Returns an error at the given line, counted from 1. */
    BadInput error(int line, String expected) {
        return new BadInput(file + ":" + line + ": " + expected);
    }

    /** Returns an error at the first line of the node. */
    BadInput error(Node node, String expected) {
        return error(line(node), expected);
    }

    /** Quotes text from the file for a message, truncated and without line breaks. */
    static String shown(String text) {
        String begin = text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "...";
        return "\"" + begin.replaceAll("\\p{C}|\\R", "?") + "\"";
    }

    static int line(Node node) {
        return node.getStartMark().map(Mark::getLine).orElse(0) + 1;
    }
}
