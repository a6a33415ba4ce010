package dev.fusebox.operator.workload.sync;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.Patches;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The namespace ml on an API server with a garbage collector, and the operator's loop, in virtual time. */
final class TestingNamespace implements ApiRequests {
    /** Each as method and resource, such as {@code GET jobs}. */
    final List<String> requests = new ArrayList<>();

    /** The status with which such requests fail. */
    final Map<String, Integer> failures = new HashMap<>();

    final List<String> events = new ArrayList<>();
    final List<WorkloadState> states = new ArrayList<>();
    List<WorkloadGap> gaps = List.of();
    Optional<List<DisruptionBudget>> budgets = Optional.empty();
    OptionalInt wanted = OptionalInt.empty();
    OptionalInt size = OptionalInt.empty();
    private final Map<String, RunRules> rules = new HashMap<>();
    final PodIndex index = new PodIndex();
    boolean granted;
    boolean leads = true;
    boolean podWatchWorks = true;
    boolean groupWatchWorks = true;
    long requestNanos;
    GroupsByLabel operator;

    private final Map<String, Map<String, ObjectNode>> stored = new HashMap<>();
    private long nowNanos;
    private int version;

    TestingNamespace() {
        operator = newOperator(true);
        label("");
    }

    static ObjectNode yaml(String text) {
        return Serialization.unmarshal("---\n" + text, ObjectNode.class);
    }

    void restartOperator(boolean enabled) {
        operator = newOperator(enabled);
    }

    private GroupsByLabel newOperator(boolean enabled) {
        return new GroupsByLabel(
                index,
                () -> groupWatchWorks ? groups().stream() : Stream.empty(),
                new GroupsByLabel.Environment(
                        enabled,
                        namespace -> granted,
                        this,
                        (namespace, subject, event) -> events.add(
                                event.reason() + " " + subject.kind() + "/" + subject.name() + ": " + event.message()),
                        this::receive,
                        () -> leads,
                        () -> nowNanos,
                        () -> Instant.EPOCH.plusNanos(nowNanos),
                        () -> 0.5));
    }

    private void receive(HubInput input) {
        if (input instanceof HubInput.RulesRead read) {
            rules.putAll(read.byPod());
        } else if (input instanceof HubInput.WorkloadRead read) {
            states.add(read.state());
        } else if (input instanceof HubInput.GapsRead read) {
            gaps = read.gaps();
        } else if (input instanceof HubInput.BudgetsRead read) {
            budgets = read.budgets();
        } else if (input instanceof HubInput.ReplicasRead read) {
            wanted = read.wanted();
            size = read.size();
        }
    }

    /** Returns what the hub knows about the pod of that name. */
    RunRules rules(String pod) {
        return rules.getOrDefault(
                Objects.requireNonNull(all("pods").get(pod)).at("/metadata/uid").asText(), RunRules.NONE);
    }

    boolean stepsAside(String pod) {
        return rules(pod).noGroup().filter(none -> none.stepsAside(nowNanos)).isPresent();
    }

    void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            operator.tick();
            collectGarbage();
            nowNanos += TimeUnit.SECONDS.toNanos(1);
        }
    }

    /** Lets time pass while the operator is down. */
    void skip(Duration time) {
        nowNanos += time.toNanos();
    }

    void label(String labels) {
        put("namespaces", "ml", "metadata: {labels: {" + labels + "}}");
    }

    /** Stores a new object, and returns its UID. */
    String put(String resource, String name, String body) {
        ObjectNode object = yaml(body);
        object.withObjectProperty("metadata").put("name", name);
        return add(resource, object);
    }

    String add(String resource, ObjectNode object) {
        String uid = "uid-" + ++version;
        object.withObjectProperty("metadata").put("namespace", "ml").put("uid", uid);
        store(resource, object);
        return uid;
    }

    void edit(String resource, String name, String patch) {
        merge(resource, Objects.requireNonNull(all(resource).get(name)), yaml(patch));
    }

    void editGroup(String patch) {
        edit("failuregroups", group().getMetadata().getName(), patch);
    }

    void editPods(String prefix, String patch) {
        names("pods", prefix).forEach(name -> edit("pods", name, patch));
    }

    /** Lets the supervisors of the pods whose names begin so say whether their commands need their ranks. */
    void report(String prefix, boolean needsRank) {
        names("pods", prefix).stream()
                .map(name -> Objects.requireNonNull(all("pods").get(name))
                        .at("/metadata/uid")
                        .asText())
                .forEach(uid -> index.reported(uid, Optional.of(new RankReport(needsRank, false))));
    }

    /** Removes the objects whose names begin so. */
    void remove(String resource, String prefix) {
        for (String name : names(resource, prefix)) {
            JsonNode gone = Objects.requireNonNull(all(resource).remove(name));
            if (resource.equals("pods") && podWatchWorks) {
                index.deleted("ml", gone.at("/metadata/uid").asText());
            }
        }
        collectGarbage();
    }

    List<FailureGroup> groups() {
        return all("failuregroups").values().stream()
                .map(json -> Serialization.jsonMapper().convertValue(json, FailureGroup.class))
                .toList();
    }

    FailureGroup group() {
        assertThat(groups()).hasSize(1);
        return groups().getFirst();
    }

    /** Returns the names of the pods that the hub would count to the group. */
    List<String> members(FailureGroup group) {
        return all("pods").values().stream()
                .map(json -> PodReader.fact(pod(json)))
                .filter(SpecReader.spec(group)::selects)
                .map(PodFact::name)
                .toList();
    }

    List<String> warnings() {
        return events.stream()
                .filter(event -> !event.startsWith("GroupCreated"))
                .toList();
    }

    String warning() {
        assertThat(warnings()).hasSize(1);
        return warnings().getFirst();
    }

    @Override
    public Reply send(String method, String path, String type, String body) {
        String[] parts = path.replaceFirst("\\?.*", "")
                .replaceFirst("^.*/namespaces/ml/|^/api/v1/", "")
                .split("/", -1);
        String resource = parts[0];
        requests.add(method + " " + resource);
        nowNanos += requestNanos;
        Integer failure = failures.get(method + " " + resource);
        if (failure != null) {
            return new Reply(failure, yaml("message: cannot " + method + " " + resource));
        }
        if (parts.length == 1) {
            return method.equals("POST") ? create(resource, yaml(body)) : list(resource, path);
        }
        ObjectNode object = all(resource).get(parts[1]);
        if (object == null) {
            return new Reply(404, MissingNode.getInstance());
        }
        if (method.equals("PATCH")) {
            merge(resource, object, yaml(body));
        } else if (method.equals("DELETE")) {
            all(resource).remove(parts[1]);
        }
        return new Reply(200, object);
    }

    private Reply create(String resource, ObjectNode object) {
        if (all(resource).containsKey(object.at("/metadata/name").asText())) {
            return new Reply(409, MissingNode.getInstance());
        }
        add(resource, object);
        return new Reply(201, object);
    }

    /** Leaves out finished pods. Of a label selector, only the terms KEY=VALUE are understood. */
    private Reply list(String resource, String path) {
        String selector = path.contains("labelSelector") ? path.replaceAll(".*labelSelector=|&.*", "") : "";
        List<String[]> terms = Stream.of(
                        URLDecoder.decode(selector, StandardCharsets.UTF_8).split(",", -1))
                .map(term -> term.split("=", -1))
                .filter(term -> term.length == 2)
                .toList();
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        list.putArray("items")
                .addAll(all(resource).values().stream()
                        .filter(item -> !List.of("Succeeded", "Failed")
                                .contains(item.at("/status/phase").asText()))
                        .filter(item -> terms.stream()
                                .allMatch(term -> item.at("/metadata/labels")
                                        .path(term[0])
                                        .asText()
                                        .equals(term[1])))
                        .toList());
        return new Reply(200, resource.equals("deployments") ? page(list, path) : list);
    }

    private static ObjectNode page(ObjectNode whole, String path) {
        int limit = Integer.parseInt(path.replaceAll(".*limit=|&.*", ""));
        int first = path.contains("continue=") ? Integer.parseInt(path.replaceAll(".*continue=", "")) : 0;
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.putArray("items")
                .addAll(whole.path("items")
                        .valueStream()
                        .skip(first)
                        .limit(limit)
                        .toList());
        if (first + limit < whole.path("items").size()) {
            page.putObject("metadata").put("continue", String.valueOf(first + limit));
        }
        return page;
    }

    private void merge(String resource, ObjectNode object, JsonNode patch) {
        store(resource, Patches.apply(MERGE_PATCH, object, patch).orElseThrow());
    }

    /** Stores an object with the UID that it has. */
    void store(String resource, ObjectNode object) {
        object.withObjectProperty("metadata").put("resourceVersion", Integer.toString(++version));
        all(resource).put(object.at("/metadata/name").asText(), object);
        if (resource.equals("pods") && podWatchWorks) {
            Pod pod = pod(object);
            index.changed(pod, PodReader.fact(pod));
        }
    }

    private void collectGarbage() {
        Set<JsonNode> uids = stored.values().stream()
                .flatMap(objects -> objects.values().stream())
                .map(object -> object.at("/metadata/uid"))
                .collect(Collectors.toSet());
        all("failuregroups")
                .values()
                .removeIf(group -> group.at("/metadata/ownerReferences")
                        .valueStream()
                        .anyMatch(owner -> !uids.contains(owner.path("uid"))));
    }

    private List<String> names(String resource, String prefix) {
        return all(resource).keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    private Map<String, ObjectNode> all(String resource) {
        return stored.computeIfAbsent(resource, name -> new TreeMap<>());
    }

    private static Pod pod(JsonNode json) {
        return Serialization.jsonMapper().convertValue(json, Pod.class);
    }
}
