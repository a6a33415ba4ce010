package dev.fusebox.sample;

import dev.fusebox.client.Agent;
import dev.fusebox.client.AgentException;
import dev.fusebox.client.Events;
import dev.fusebox.client.Group;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The sample application. Environment: {@code FUSEBOX_ENDPOINT} is the agent's local API (default
 * {@code http://127.0.0.1:7117}). If {@code SAMPLE_HANG_PORT} is set, the application reports progress every 300 ms
 * until a client connects to that port, see {@link Progress}. Output, one flushed line each:
 *
 * <ul>
 *   <li>{@code told <event> <System.nanoTime()> <group> <epoch> [detail]} for each notice, see {@link Notices};
 *   <li>{@code progress <System.nanoTime()> <steps>} every 30 s, in place of real work;
 *   <li>{@code agent ...} when the agent's API becomes available or unavailable;
 *   <li>{@code left <System.nanoTime()> <outcome>} on SIGTERM, before exiting with status 0.
 * </ul>
 *
 * <p>With the argument {@code fail}, the program reports an application failure to the agent and exits. This can break
 * a group on any cluster.
 */
public final class Sample {
    private static final Duration STEP = Duration.ofSeconds(30);

    private Sample() {}

    public static void main(String[] arguments) throws InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Agent agent;
        try {
            agent = Agent.local();
        } catch (IllegalArgumentException wrong) {
            System.err.println(wrong.getMessage());
            System.exit(2);
            return;
        }
        if (arguments.length > 0) {
            System.exit(fail(agent, String.join(" ", arguments)));
        }
        Optional<Progress> progress;
        String hangPort = System.getenv().getOrDefault("SAMPLE_HANG_PORT", "");
        try {
            progress = hangPort.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Progress(agent, out, Integer.parseInt(hangPort)));
        } catch (IOException | IllegalArgumentException wrong) {
            System.err.println("SAMPLE_HANG_PORT: cannot listen on \"" + hangPort + "\": set it to a free port");
            System.exit(2);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(agent, out), "goodbye"));
        StreamLog lifeline = new StreamLog("lifeline", out);
        StreamLog events = new StreamLog("events", out);
        start("lifeline", () -> patiently(() -> agent.lifeline(lifeline)));
        start("events", () -> listen(patiently(() -> agent.events(events)), new Notices(out)));
        progress.ifPresent(one -> start("progress", one::run));
        for (long steps = 0; ; steps++) {
            out.println("progress " + System.nanoTime() + " " + steps);
            TimeUnit.NANOSECONDS.sleep(STEP.toNanos());
        }
    }

    private static int fail(Agent agent, String wish) {
        if (!wish.equals("fail")) {
            System.err.println("unknown: " + wish + "; there is only fail");
            return 2;
        }
        try {
            for (Group group : agent.groups()) {
                System.out.println(
                        "burnt: " + agent.signal(group.name(), "asked to fail").name());
            }
            return 0;
        } catch (AgentException why) {
            System.err.println(why.getMessage());
            return 1;
        }
    }

    private static void listen(Events events, Notices notices) throws InterruptedException {
        while (true) {
            try {
                notices.hear(events.next());
            } catch (AgentException why) {
                notices.missed(why);
            }
        }
    }

    /** A call to the agent. */
    private interface Wish<T> {
        T ask() throws AgentException, InterruptedException;
    }

    /** Retries the call until the agent is available. */
    private static <T> T patiently(Wish<T> wish) throws InterruptedException {
        while (true) {
            try {
                return wish.ask();
            } catch (AgentException notYet) {
                // The stream's log has it.
            }
        }
    }

    /**
     * The planned end. The leave is said before the process ends, so that peers do not take the closing lifeline for a
     * failure; if the agent does not answer in time the program ends all the same. Halting gives status 0: an end that
     * was asked for is no error, while the JVM's own status after SIGTERM is 143.
     */
    private static void end(Agent agent, PrintStream out) {
        String outcome = "acknowledged";
        try {
            agent.leave("terminating");
        } catch (AgentException why) {
            outcome = "unheard: " + StreamLog.reason(why);
        }
        out.println("left " + System.nanoTime() + " " + outcome);
        Runtime.getRuntime().halt(0);
    }

    /** What goes on beside the main thread until the program ends. */
    private interface Body {
        void run() throws InterruptedException;
    }

    private static void start(String name, Body body) {
        Thread thread = new Thread(
                () -> {
                    try {
                        body.run();
                    } catch (InterruptedException stop) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }
}
