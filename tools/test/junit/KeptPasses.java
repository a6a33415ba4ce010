import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * JUnit's side of tools/test/passes.py: leaves out the methods in the file of passes, and adds each one that passes.
 *
 * <p>JUnit cannot filter the cases of a parameterized method or a factory. Such a method is kept only when all its
 * cases have passed, and then has one line for each, so that the lines count the tests.
 */
public final class KeptPasses implements PostDiscoveryFilter, TestExecutionListener {
    private final Path file = Path.of(System.getenv("REPORTS"), "passes");
    private final Set<String> kept = new HashSet<>(read());
    private final List<UniqueId> passed = new ArrayList<>();
    private final List<UniqueId> notPassed = new ArrayList<>();

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!kept.contains(test.getUniqueId().toString()));
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        notPassed.add(test.getUniqueIdObject());
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        UniqueId id = test.getUniqueIdObject();
        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            notPassed.add(id);
            // A class can fail after its methods have passed. It must then run again.
            List<String> lines = new ArrayList<>(read());
            if (lines.removeIf(line -> line.startsWith(id + "/"))) {
                write(lines, StandardOpenOption.TRUNCATE_EXISTING);
            }
            return;
        }
        if (test.isTest()) {
            passed.add(id);
        }
        if (isMethod(test) && countBelow(id, notPassed) == 0) {
            write(Collections.nCopies(countBelow(id, passed), id.toString()), StandardOpenOption.APPEND);
        }
    }

    /** The cases of a method have its source too, but a number in place of a name. */
    private static boolean isMethod(TestIdentifier test) {
        return test.getSource().filter(MethodSource.class::isInstance).isPresent()
                && !test.getUniqueIdObject().getLastSegment().getValue().startsWith("#");
    }

    private static int countBelow(UniqueId method, List<UniqueId> tests) {
        return (int) tests.stream().filter(test -> test.hasPrefix(method)).count();
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(List<String> lines, StandardOpenOption how) {
        try {
            Files.write(file, lines, how);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
