package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.readers.BudgetReader;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.Profile;
import dev.fusebox.operator.workload.Selector;
import dev.fusebox.operator.workload.WantedReplicas;
import dev.fusebox.operator.workload.WorkloadKind;
import dev.fusebox.operator.workload.WorkloadPod;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The requests for the groups of one namespace. Each call sends at most one, and waits for it. */
record NamespaceApi(ApiRequests requests, String namespace) {
    /** Names come from labels and owner references, which can hold any text. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

    private static final int MAX_PROFILES = 500;
    private static final int WORKLOADS_PER_PAGE = 50;

    /** The most StatefulSets, and the most Deployments, that are listed. */
    static final int MAX_WORKLOADS = 2_000;

    Read<JsonNode> workload(WorkloadKind kind, String name) {
        return kind.isKnown() ? named(kind.path(namespace), name, "read the workload") : new Read.Absent<>();
    }

    Read<JsonNode> service(String name) {
        return named("/api/v1/namespaces/" + namespace + "/services", name, "read the Service " + name);
    }

    /** Returns the profile that the namespace's label names. */
    Read<String> label() {
        return read(
                "/api/v1/namespaces/" + namespace,
                "read the namespace's labels",
                json -> Optional.ofNullable(
                        json.at("/metadata/labels").path(WorkloadPod.GROUP).textValue()));
    }

    Read<Map<String, Profile>> profiles() {
        return read(
                path("failuregroupprofiles?limit=" + MAX_PROFILES),
                "list FailureGroupProfiles",
                json -> Optional.of(json.path("items")
                        .valueStream()
                        .collect(Collectors.toMap(
                                item -> item.at("/metadata/name").asText(), item -> Profile.of(item.path("spec"))))));
    }

    /** Finds nothing in a namespace that has too many. */
    Read<List<DisruptionBudget>> budgets() {
        return read(BudgetReader.path(namespace), "list PodDisruptionBudgets", BudgetReader::ofWholeList);
    }

    /** Reads a StatefulSet or a Deployment. */
    Read<WantedReplicas> replicas(Owner owner) {
        return switch (named(appsPath(owner.kind()), owner.name(), "read the workload")) {
            case Read.Found<JsonNode> found -> new Read.Found<>(WantedReplicas.of(owner.kind(), found.value()));
            case Read.Absent<JsonNode> none -> new Read.Absent<>();
            case Read.Unknown<JsonNode> failed -> new Read.Unknown<>(failed.why());
        };
    }

    /**
     * Lists the StatefulSets and Deployments in small pages, because each holds a whole pod template. Finds nothing in a
     * namespace that has too many.
     */
    Read<List<WantedReplicas>> allReplicas() {
        List<WantedReplicas> all = new ArrayList<>();
        for (String kind : WantedReplicas.KINDS) {
            String next = "";
            for (int page = 0; page == 0 || !next.isEmpty(); page++) {
                if (page * WORKLOADS_PER_PAGE >= MAX_WORKLOADS) {
                    return new Read.Absent<>();
                }
                Reply reply = requests.get(appsPath(kind) + "?limit=" + WORKLOADS_PER_PAGE
                        + (next.isEmpty() ? "" : "&continue=" + encode(next)));
                if (!reply.good()) {
                    return new Read.Unknown<>(failure("list the workloads", reply));
                }
                reply.body().path("items").forEach(item -> all.add(WantedReplicas.of(kind, item)));
                next = reply.body().at("/metadata/continue").asText();
            }
        }
        return new Read.Found<>(all);
    }

    private String appsPath(String kind) {
        return "/apis/apps/v1/namespaces/" + namespace + "/" + kind.toLowerCase(Locale.ROOT) + "s";
    }

    /** Returns true only if the API server confirms that all selected pods have finished or are gone. */
    boolean confirmsNoPodRuns(Selector selector) {
        Reply reply = requests.get("/api/v1/namespaces/" + namespace + "/pods?limit=1&labelSelector="
                + encode(selector.text()) + "&fieldSelector=" + encode("status.phase!=Succeeded,status.phase!=Failed"));
        JsonNode list = reply.body();
        return reply.good()
                && list.has("items")
                && list.path("items").isEmpty()
                && list.at("/metadata/continue").asText().isEmpty();
    }

    Reply create(JsonNode group) {
        return requests.post(path("failuregroups?fieldManager=fusebox-profile"), group);
    }

    Reply patch(String group, JsonNode patch) {
        return requests.send(
                "PATCH",
                path("failuregroups/" + group + "?fieldManager=fusebox-profile"),
                ApiRequests.MERGE_PATCH,
                patch.toString());
    }

    Reply delete(ExistingGroup group, String version) {
        return requests.delete(
                path("failuregroups/" + group.name()),
                Map.of("preconditions", Map.of("uid", group.uid(), "resourceVersion", version)));
    }

    /** Returns whether a write failed only because the cached groups were out of date. */
    static boolean isOutdated(Reply reply) {
        return reply.code() == HttpURLConnection.HTTP_CONFLICT || reply.code() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** Returns the sentences for a failed request. */
    static String failure(String action, Reply reply) {
        String answer = reply.code() == 0
                ? "the API server does not answer"
                : reply.code() + " " + reply.body().path("message").asText();
        return "The operator cannot " + action + ", and keeps trying: " + answer + "."
                + (reply.code() == HttpURLConnection.HTTP_FORBIDDEN
                        ? " If it lacks a right, upgrade the chart with groupsByLabel.enabled=true."
                        : "");
    }

    private Read<JsonNode> named(String collection, String name, String action) {
        return NAME.matcher(name).matches() ? read(collection + "/" + name, action, Optional::of) : new Read.Absent<>();
    }

    private <T> Read<T> read(String path, String action, Function<JsonNode, Optional<T>> extract) {
        Reply reply = requests.get(path);
        if (reply.good() && reply.body().isObject()) {
            return extract.apply(reply.body()).<Read<T>>map(Read.Found::new).orElseGet(Read.Absent::new);
        }
        return reply.code() == HttpURLConnection.HTTP_NOT_FOUND
                ? new Read.Absent<>()
                : new Read.Unknown<>(failure(action, reply));
    }

    private String path(String resource) {
        return "/apis/fusebox.dev/v1alpha1/namespaces/" + namespace + "/" + resource;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
