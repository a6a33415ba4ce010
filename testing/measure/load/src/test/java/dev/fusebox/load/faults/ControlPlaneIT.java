package dev.fusebox.load.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.load.measure.Bound;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs the built operator and the embedded cluster's programs, but no running cluster. */
class ControlPlaneIT {
    private static final Path ROOT =
            Path.of(System.getProperty("fusebox.root", "../../..")).toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Silenced, because each agent logs every attempt to attach. This reference keeps the logger's level. */
    private static final Logger AGENT_LOG = Logger.getLogger("dev.fusebox.agent");

    private final List<String> checked = new ArrayList<>();

    @Test
    void operatorMakesProgressAndNoMistakeAfterEachKindOfFault(@TempDir Path work) {
        AGENT_LOG.setLevel(Level.OFF);
        try (Testbed bed = new Testbed(ROOT, ROOT, work, false, 1)) {
            new Scenarios(bed, 1, PATIENCE, System.out::println, this::check).eachFaultOnce();
        }

        assertThat(Goal.Kind.values()).allMatch(kind -> checked.contains(kind.words));
        assertThat(checked).contains("false burns", "wrong actions", "replicas that exited");
    }

    /** Progress must come at all, and its bound belongs to the measurement. A count must keep its bound. */
    private void check(Bound figure) {
        System.out.println(figure.line());
        checked.add(figure.what());
        if (figure.unit().equals("s")) {
            assertThat(figure.measured()).as(figure.what()).isFinite();
        } else {
            assertThat(figure.measured()).as(figure.what()).isLessThanOrEqualTo(figure.bound());
        }
    }
}
