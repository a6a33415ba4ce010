package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** The tests and seeds in {@code known-failures.txt}. Each must fail, so that the list shrinks with each fix. */
final class KnownFailures implements InvocationInterceptor {
    private static final Path FILE = Path.of("known-failures.txt");

    static Set<String> read() throws IOException {
        return Files.readAllLines(FILE).stream()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Runs a check that must fail if it is listed, and pass if it is not. */
    static void check(Set<String> known, String name, ThrowingCallable check) throws Throwable {
        if (!known.contains(name)) {
            check.call();
            return;
        }
        Throwable failure = catchThrowable(check);
        assertThat(failure)
                .withFailMessage("%s no longer fails: remove it from lab/world/%s", name, FILE)
                .isNotNull();
        if (!(failure instanceof AssertionError) || failure.getCause() != null) {
            // A bug that throws is never a known failure.
            throw failure;
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        check(read(), method.getExecutable().getName(), test::proceed);
    }
}
