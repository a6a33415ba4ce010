package dev.fusebox.client;

import dev.fusebox.client.AgentException.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * A client for the agent in this pod. Every call has a time limit: it returns or throws an {@link AgentException}.
 * Thread-safe.
 */
public final class Agent {
    private static final String DEFAULT_ENDPOINT = "http://127.0.0.1:7117";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(30);

    /** The longest wait that the agent allows in one request. */
    private static final long LONGEST_WAIT_MILLIS = 300_000;

    /** The longest reason that the agent accepts. */
    private static final int MAX_REASON_LENGTH = 256;

    private final URI endpoint;
    private final Duration timeout;
    private final ProgressSender progress;

    /**
     * Creates a client for the endpoint, without connecting.
     *
     * @param timeout the timeout of a single request
     * @throws IllegalArgumentException if the endpoint is not an http address with a host
     */
    public Agent(String endpoint, Duration timeout) {
        this.endpoint = parse(endpoint);
        this.timeout = timeout;
        this.progress = ProgressSender.to(this.endpoint);
    }

    /**
     * Returns a client for this pod's agent, at the address in the environment variable {@code FUSEBOX_ENDPOINT}, by
     * default {@value #DEFAULT_ENDPOINT}.
     *
     * @throws IllegalArgumentException if that is not an http address; the one-line message says what to do
     */
    public static Agent local() {
        return new Agent(System.getenv().getOrDefault("FUSEBOX_ENDPOINT", DEFAULT_ENDPOINT), DEFAULT_TIMEOUT);
    }

    /** Returns a client for the same agent with another request timeout. */
    public Agent withTimeout(Duration other) {
        return new Agent(endpoint.toString(), other);
    }

    /** Returns the current state of all groups of this pod, with their members. */
    public List<Group> groups() throws AgentException {
        List<Group> groups = new ArrayList<>();
        for (Json group :
                json(ask("GET", "/v1/groups", "", timeout)).field("groups").items()) {
            groups.add(Group.of(group));
        }
        return groups;
    }

    /** Returns the current state of one group, given its full name or the last segment of the name. */
    public Group group(String name) throws AgentException {
        return Group.of(json(ask("GET", path(name), "", timeout)));
    }

    /** Waits up to 30 s until the group is Intact. */
    public Group await(String group) throws AgentException {
        return await(group, 0, DEFAULT_WAIT);
    }

    /**
     * Waits until the group is Intact in this epoch or a later one. All members get the same order, but one that
     * joins later gets a longer list.
     *
     * @throws AgentException with {@link Reason#NOT_WHOLE} on timeout; the message gives the group's state
     */
    public Group await(String group, long epoch, Duration longest) throws AgentException {
        long endNanos = System.nanoTime() + longest.toNanos();
        // A step of this epoch must not count in the next.
        progress.flush();
        while (true) {
            long leftMillis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
            long millis = Math.min(leftMillis, LONGEST_WAIT_MILLIS);
            String path = path(group) + "/await?epoch=" + epoch + "&timeoutMilliseconds=" + millis;
            try {
                return Group.of(json(ask("GET", path, "", timeout.plusMillis(millis))));
            } catch (AgentException no) {
                if (no.reason() != Reason.NOT_WHOLE || leftMillis == millis) {
                    throw no;
                }
            }
        }
    }

    /** Burns the group's fuse, which notifies every member. Returns once the burn can no longer be lost. A long reason is cut. */
    public Group signal(String group, String reason) throws AgentException {
        progress.flush();
        return Group.of(json(ask("POST", path(group) + "/signal", "{" + reason(reason) + "}", timeout)));
    }

    /**
     * Burns the fuse of one epoch, so that a late signal does not burn the next.
     *
     * @throws AgentException with {@link Reason#REFUSED} if the group is in another epoch
     */
    public Group signal(String group, String reason, long epoch) throws AgentException {
        String body = "{" + reason(reason) + ",\"epoch\":" + epoch + "}";
        progress.flush();
        return Group.of(json(ask("POST", path(group) + "/signal", body, timeout)));
    }

    /**
     * Reports that the application is making progress. Never waits for the agent: one that is slow or away gets the
     * latest report as soon as it answers.
     *
     * @throws AgentException never; it is declared so that programs that catch it still compile
     */
    public void progress() throws AgentException {
        progress.report(ProgressSender.NO_STEP);
    }

    /**
     * Reports like {@link #progress()}, with the step that the application has reached, from 0. If the job stops, a
     * member that is behind is named as hung.
     *
     * @throws IllegalArgumentException if the step is negative
     */
    public void progress(long step) throws AgentException {
        if (step < 0) {
            throw new IllegalArgumentException("step must be at least 0, not " + step);
        }
        progress.report(step);
    }

    /**
     * Marks work that shows no sign of life, such as a wait for another service. The job is not restarted as lifeless
     * until the mark is closed, or that time is over. Marks may overlap. Never waits for the agent, or fails because of it.
     *
     * @param longest cut to one day
     * @throws IllegalArgumentException if the time is negative
     */
    public Busy busy(Duration longest) {
        if (longest.isNegative()) {
            throw new IllegalArgumentException("the time of a mark must be at least 0, not " + longest);
        }
        return BusySender.to(endpoint).begin(longest);
    }

    /**
     * Announces a planned exit: the lifelines that this process holds now may close without a failure. The other
     * processes of the pod may then end normally without a leave of their own. Their crash is a failure.
     */
    public void leave(String reason) throws AgentException {
        progress.flush();
        ask("POST", "/v1/leave", "{" + reason(reason) + "}", timeout);
    }

    /** Opens and holds a {@link Lifeline}. */
    public Lifeline lifeline() throws AgentException, InterruptedException {
        return lifeline(ConnectionListener.logging());
    }

    /** Opens and holds a {@link Lifeline}, and reports connection changes to the listener. */
    public Lifeline lifeline(ConnectionListener listener) throws AgentException, InterruptedException {
        Reconnecting lines = new Reconnecting(
                limit -> stream("/v1/lifeline", "", limit),
                listener,
                RandomGenerator.getDefault(),
                Reconnecting.Time.real());
        Lifeline lifeline = new Lifeline(lines, this::normalExitIsAwaited);
        ProcessExit.OF_THIS_JVM.watch(Thread.currentThread());
        ProcessExit.OF_THIS_JVM.ifNormal(endpoint, this::announceNormalExit);
        return lifeline;
    }

    private boolean normalExitIsAwaited() {
        try {
            return json(ask("GET", "/v1/normal-exit", "", timeout))
                    .field("awaited")
                    .isTrue();
        } catch (AgentException gone) {
            return false;
        }
    }

    private void announceNormalExit() {
        try {
            ask("POST", "/v1/normal-exit", "", timeout);
        } catch (AgentException gone) {
            // The agent then judges the end by the leaves alone.
        }
    }

    /** Subscribes to the events of this pod's groups, starting with a snapshot. */
    public Events events() throws AgentException, InterruptedException {
        return events(ConnectionListener.logging());
    }

    /** Subscribes like {@link #events()}, and reports connection changes to the listener. */
    public Events events(ConnectionListener listener) throws AgentException, InterruptedException {
        return new Events(
                (lastId, limit) ->
                        stream("/v1/events", lastId.isEmpty() ? "" : "Last-Event-ID: " + lastId + "\r\n", limit),
                listener,
                RandomGenerator.getDefault(),
                Reconnecting.Time.real());
    }

    private Exchange stream(String path, String headers, Duration limit) throws AgentException {
        try {
            Exchange exchange = Exchange.stream(endpoint, path, headers, limit);
            if (exchange.status() != 200) {
                try (exchange) {
                    throw refusal(path, exchange.status(), exchange.body());
                }
            }
            return exchange;
        } catch (IOException broken) {
            throw AgentException.of(" at " + endpoint, broken);
        }
    }

    private String ask(String method, String path, String body, Duration limit) throws AgentException {
        try (Exchange exchange = Exchange.call(endpoint, method, path, body, limit)) {
            String answer = exchange.body();
            if (exchange.status() / 100 != 2) {
                throw refusal(path, exchange.status(), answer);
            }
            return answer;
        } catch (IOException broken) {
            throw AgentException.of(" at " + endpoint, broken);
        }
    }

    private static AgentException refusal(String path, int status, String body) {
        String said = "";
        try {
            said = Json.read(body).field("error").text();
        } catch (IllegalArgumentException noJson) {
            // A response without an error message does not come from an agent; handled below.
        }
        boolean aboutGroup = path.startsWith("/v1/groups/") && !path.contains("/await?");
        if (said.isEmpty() || (status == 404 && !aboutGroup)) {
            String asked = path.replaceFirst("\\?.*", "");
            return new AgentException(
                    Reason.NOT_UNDERSTOOD,
                    "status " + status + " for " + asked + ": not a Fusebox agent, or one older than this client");
        }
        Reason reason = switch (status) {
            case 404 -> Reason.NO_SUCH_GROUP;
            case 504 -> Reason.NOT_WHOLE;
            default -> Reason.REFUSED;
        };
        return new AgentException(reason, said);
    }

    private static Json json(String answer) throws AgentException {
        try {
            return Json.read(answer);
        } catch (IllegalArgumentException wrong) {
            throw new AgentException(Reason.NOT_UNDERSTOOD, "the server is not a Fusebox agent: " + wrong.getMessage());
        }
    }

    private static String path(String group) {
        return "/v1/groups/" + URLEncoder.encode(group, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String reason(String text) {
        int end = Math.min(text.length(), MAX_REASON_LENGTH);
        boolean splitsPair = end < text.length() && Character.isLowSurrogate(text.charAt(end));
        return "\"reason\":" + JsonReader.quoted(text.substring(0, splitsPair ? end - 1 : end));
    }

    private static URI parse(String endpoint) {
        try {
            URI uri = URI.create(endpoint);
            if ("http".equals(uri.getScheme()) && uri.getHost() != null) {
                return uri;
            }
        } catch (IllegalArgumentException malformed) {
            // Falls through to the same message as for any other unusable address.
        }
        throw new IllegalArgumentException("FUSEBOX_ENDPOINT: \"" + endpoint
                + "\" is not an http address; set it to one like " + DEFAULT_ENDPOINT);
    }
}
