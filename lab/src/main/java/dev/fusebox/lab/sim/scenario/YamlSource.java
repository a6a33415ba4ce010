package dev.fusebox.lab.sim.scenario;

import dev.fusebox.lab.text.BadInput;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/** Names the file and the line of everything that is wrong with it, in one line whatever stands there. */
record YamlSource(String file) {
    private static final int LONGEST_SHOWN = 60;

    /** At that line, from 1. */
    BadInput error(int line, String expected) {
        return new BadInput(file + ":" + line + ": " + expected);
    }

    /** Where that node begins. */
    BadInput error(Node node, String expected) {
        return error(line(node), expected);
    }

    /** What stands in the file, for a message: without line breaks, and not without end. */
    static String shown(String text) {
        String begin = text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "...";
        return "\"" + begin.replaceAll("\\p{C}|\\R", "?") + "\"";
    }

    static int line(Node node) {
        return node.getStartMark().map(Mark::getLine).orElse(0) + 1;
    }
}
