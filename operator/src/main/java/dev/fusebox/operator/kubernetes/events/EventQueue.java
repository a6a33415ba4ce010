package dev.fusebox.operator.kubernetes.events;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.requests.Answer;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import dev.fusebox.operator.kubernetes.requests.HttpApiRequests;
import dev.fusebox.operator.status.GroupEvent;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventSeries;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes events on a separate thread, so that status writes never wait for them. Events stay queued during an
 * outage of the API server. A repeated event raises the count of the existing object. If the queue is full or a group
 * exceeds its rate limit, the new event is only logged.
 */
public final class EventQueue implements AutoCloseable {
    private static final long FIRST_WAIT_MILLISECONDS = 200;
    private static final long LONGEST_WAIT_MILLISECONDS = 5_000;
    /** A failed write of an older event is not retried. Kubernetes keeps events for this long by default. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(EventQueue.class);

    private final EventBacklog waiting = new EventBacklog();
    private final ApiRequests requests;
    private final BooleanSupplier leads;
    private final String instance;
    private final Clock wall;
    private final Thread thread;

    /**
     * Starts a queue that reports events under the name {@code instance}.
     *
     * @param leads whether this replica may write; while it may not, events wait
     */
    public EventQueue(KubernetesClient client, BooleanSupplier leads, String instance, Clock wall) {
        this.leads = leads;
        this.requests = new HttpApiRequests(client);
        this.instance = instance;
        this.wall = wall;
        this.thread = Thread.ofPlatform().daemon().name("events").start(this::run);
    }

    /** Queues an event for the FailureGroup, and for the pod or node that the event names. Does not block. */
    public void offer(String namespace, String name, String uid, GroupEvent event) {
        offer(namespace, new Owner("fusebox.dev/v1alpha1", "FailureGroup", name, uid), event);
    }

    /** Queues an event for any object of the namespace. Does not block. */
    public void offer(String namespace, Owner subject, GroupEvent event) {
        if (!waiting.offer(new EventBacklog.Entry(namespace, subject, event, wall.instant(), Optional.empty()))) {
            LOG.warn(
                    "group={}/{} has too many events, so this one is only logged: {} {}",
                    namespace,
                    subject.name(),
                    event.reason(),
                    event.message());
        }
    }

    /** Discards the queued events, because another replica leads and emits its own. */
    public void clear() {
        waiting.clear();
    }

    /** Returns a message if the thread that writes the events has ended. */
    public Optional<String> fault() {
        return thread.isAlive() ? Optional.empty() : Optional.of("the thread that writes events has ended");
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        try {
            long bound = FIRST_WAIT_MILLISECONDS;
            while (true) {
                EventBacklog.Entry next =
                        waiting.take(1 + ThreadLocalRandom.current().nextLong(bound));
                if (!writeGuarded(next)) {
                    bound = Math.clamp(2 * bound, FIRST_WAIT_MILLISECONDS, LONGEST_WAIT_MILLISECONDS);
                } else if (next.failedIn().isPresent()) {
                    // An outage may be over, so the next paused namespace is retried at once.
                    bound = 1;
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean writeGuarded(EventBacklog.Entry entry) throws InterruptedException {
        try {
            return write(entry);
        } catch (RuntimeException defect) {
            LOG.error("internal error: the event {} is dropped; please report this", entry.event(), defect);
            return true;
        }
    }

    /** Writes the entry's objects. Returns false after a failure that may be temporary. */
    private boolean write(EventBacklog.Entry entry) throws InterruptedException {
        for (Event event : EventDocuments.of(entry.namespace(), entry.subject(), entry.event(), instance, entry.at())) {
            while (!leads.getAsBoolean()) {
                TimeUnit.MILLISECONDS.sleep(FIRST_WAIT_MILLISECONDS);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (!tryWrite(event)) {
                retryOrGiveUp(entry, event.getMetadata().getNamespace());
                return false;
            }
        }
        return true;
    }

    private void retryOrGiveUp(EventBacklog.Entry entry, String failedIn) {
        if (wall.instant().isBefore(entry.at().plus(MAX_AGE))) {
            waiting.putBack(entry, failedIn);
        } else {
            LOG.warn(
                    "group={}/{} the API server still fails in namespace {}, so this event is only logged: {} {}",
                    entry.namespace(),
                    entry.subject().name(),
                    failedIn,
                    entry.event().reason(),
                    entry.event().message());
        }
    }

    /** Tries to write the event. Returns true if it was written or permanently refused. */
    private boolean tryWrite(Event event) {
        String all = "/apis/events.k8s.io/v1/namespaces/" + event.getMetadata().getNamespace() + "/events";
        Reply created = requests.post(all, event);
        return created.code() == HttpURLConnection.HTTP_CONFLICT
                ? tryIncrement(event, all + "/" + event.getMetadata().getName())
                : isDone(event, created);
    }

    /**
     * Raises the count of the existing Event, unless it already has this timestamp, which means that a response was
     * lost. Returns false if the write must be retried.
     */
    private boolean tryIncrement(Event event, String there) {
        // An empty patch reads the object without needing the right to get.
        Reply reply = requests.patch(there, ApiRequests.MERGE_PATCH, Map.of());
        JsonNode known = reply.body();
        MicroTime now = event.getEventTime();
        String last = known.at("/series/lastObservedTime")
                .asText(known.path("eventTime").asText());
        if (reply.good() && Instant.parse(last).isBefore(Instant.parse(now.getTime()))) {
            int count = 1 + known.at("/series/count").asInt(1);
            reply = requests.patch(there, ApiRequests.MERGE_PATCH, Map.of("series", new EventSeries(count, now)));
        }
        // If the Event has expired since, the retry creates it again.
        return reply.code() != HttpURLConnection.HTTP_NOT_FOUND && isDone(event, reply);
    }

    private static boolean isDone(Event event, Reply reply) {
        boolean refused = reply.code() >= HttpURLConnection.HTTP_BAD_REQUEST
                && reply.code() < HttpURLConnection.HTTP_INTERNAL_ERROR
                && reply.answer() != Answer.THROTTLED;
        if (refused) {
            LOG.warn(
                    "{}/{}: the API server refused the event {}, so it is dropped: {} {}",
                    event.getMetadata().getNamespace(),
                    event.getRegarding().getName(),
                    event.getReason(),
                    reply.code(),
                    reply.body().path("message").asText());
        }
        return refused || reply.good();
    }
}
