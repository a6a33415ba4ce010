package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A supervisor's connections to the agent of its pod, as in {@code run/internal/agent}. A stopped agent answers when it
 * runs again, also to requests that have timed out. A killed one resets its connections.
 */
final class AgentClient {
    static final double TIMEOUT_SECONDS = 5;
    private static final long DELAY_NANOS = World.nanos(0.0002);

    private final World world;
    private final SimPod pod;
    private final SimProcess process;
    private final List<Connection<?>> open = new ArrayList<>();

    /** Serves a request with any number of messages, and returns the action to run when the connection closes. */
    interface Route<T> extends BiFunction<SimLocalApi, Consumer<T>, Runnable> {}

    private final class Connection<T> {
        private final Optional<SimAgent> agent = pod.agent();
        private final Consumer<T> onMessage;
        private final Runnable onLost;
        private final Runnable cancelTimeout;
        private final Runnable stopWatching;
        private Runnable closeAtAgent = () -> {};

        Connection(Route<T> route, double timeoutSeconds, Consumer<T> onMessage, Runnable onLost) {
            this.onMessage = onMessage;
            this.onLost = onLost;
            open.add(this);
            cancelTimeout = process.after(agent.isPresent() ? World.nanos(timeoutSeconds) : DELAY_NANOS, this::lose);
            stopWatching = agent.map(running -> running.onKilled(() -> process.after(DELAY_NANOS, this::lose)))
                    .orElse(() -> {});
            atAgent(api -> closeAtAgent = route.apply(api, message -> process.after(DELAY_NANOS, () -> read(message))));
        }

        private void atAgent(Consumer<SimLocalApi> action) {
            agent.ifPresent(running -> running.process.after(DELAY_NANOS, () -> action.accept(running.localApi)));
        }

        private void read(T message) {
            if (open.contains(this)) {
                cancelTimeout.run();
                onMessage.accept(message);
            }
        }

        private void lose() {
            if (open.contains(this)) {
                close();
                onLost.run();
            }
        }

        void close() {
            if (open.remove(this)) {
                cancelTimeout.run();
                stopWatching.run();
                atAgent(api -> closeAtAgent.run());
            }
        }
    }

    /** A request that is repeated, with a back-off, whenever its connection is lost. */
    final class Stream<T> {
        private final Route<T> route;
        private final Consumer<T> onMessage;
        private final Backoff pause;
        private Runnable cancel = () -> {};

        private Stream(Route<T> route, double longestPauseSeconds, Consumer<T> onMessage) {
            this.route = route;
            this.onMessage = onMessage;
            this.pause = new Backoff(world, 0.05, longestPauseSeconds);
            connect();
        }

        private void connect() {
            cancel = new Connection<>(route, TIMEOUT_SECONDS, this::read, this::reconnect)::close;
        }

        private void read(T message) {
            pause.reset();
            onMessage.accept(message);
        }

        private void reconnect() {
            cancel = process.after(pause.nextNanos(), this::connect);
        }

        void close() {
            cancel.run();
        }
    }

    AgentClient(World world, SimPod pod, SimProcess process) {
        this.world = world;
        this.pod = pod;
        this.process = process;
    }

    /** Passes on the first message of the route, or nothing after an error. */
    <T> void request(Route<T> route, double timeoutSeconds, Consumer<Optional<T>> done) {
        List<Connection<T>> one = new ArrayList<>();
        Consumer<T> onMessage = message -> {
            one.getFirst().close();
            done.accept(Optional.of(message));
        };
        one.add(new Connection<>(route, timeoutSeconds, onMessage, () -> done.accept(Optional.empty())));
    }

    /** Sends a request that the agent answers at once. */
    <T> void call(Function<SimLocalApi, T> answer, double timeoutSeconds, Consumer<Optional<T>> done) {
        request(answering(answer), timeoutSeconds, done);
    }

    /** Sends a request without a result, and goes on after its answer or an error. */
    void post(Consumer<SimLocalApi> action, double timeoutSeconds, Runnable done) {
        Function<SimLocalApi, Boolean> answer = api -> {
            action.accept(api);
            return true;
        };
        call(answer, timeoutSeconds, result -> done.run());
    }

    /** Repeats a request until the agent answers it. */
    <T> void insist(Function<SimLocalApi, T> answer, Consumer<T> done) {
        List<Stream<T>> one = new ArrayList<>();
        one.add(new Stream<>(answering(answer), 1, result -> {
            one.getFirst().close();
            done.accept(result);
        }));
    }

    <T> Stream<T> hold(Route<T> route, Consumer<T> onMessage) {
        return new Stream<>(route, 2, onMessage);
    }

    /** Closes all connections, as the end of the process does. */
    void close() {
        List.copyOf(open).forEach(Connection::close);
    }

    private static <T> Route<T> answering(Function<SimLocalApi, T> answer) {
        return (api, send) -> {
            send.accept(answer.apply(api));
            return () -> {};
        };
    }
}
