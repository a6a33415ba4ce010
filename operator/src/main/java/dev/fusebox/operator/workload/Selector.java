package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.operator.facts.LabelRequirement;
import dev.fusebox.operator.facts.LabelRequirement.Operator;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector. One without requirements selects nothing, as in a FailureGroup. */
public record Selector(Map<String, String> labels, List<LabelRequirement> expressions) {
    static final Selector NONE = of(Map.<String, String>of());

    static Selector of(Map<String, String> labels) {
        return new Selector(labels, List.of());
    }

    static Selector of(PodSelector selector) {
        return new Selector(
                Objects.requireNonNullElse(selector.matchLabels, Map.of()),
                Stream.ofNullable(selector.matchExpressions)
                        .flatMap(List::stream)
                        .map(each -> new LabelRequirement(
                                each.key, read(each.operator), Objects.requireNonNullElse(each.values, List.of())))
                        .toList());
    }

    /** Returns the selector in a workload's spec. */
    static Selector in(JsonNode spec) {
        return spec.hasNonNull("selector")
                ? of(Serialization.jsonMapper().convertValue(spec.path("selector"), PodSelector.class))
                : NONE;
    }

    Selector and(String key, Operator operator, List<String> values) {
        LabelRequirement added = new LabelRequirement(key, operator, values);
        return new Selector(
                labels, Stream.concat(expressions.stream(), Stream.of(added)).toList());
    }

    Stream<String> keys() {
        return Stream.concat(labels.keySet().stream(), expressions.stream().map(LabelRequirement::key));
    }

    boolean selects(WorkloadPod pod) {
        return selectsLabels(pod.labels());
    }

    boolean selectsLabels(Map<String, String> podLabels) {
        return !equals(NONE)
                && labels.entrySet().stream().allMatch(label -> label.getValue().equals(podLabels.get(label.getKey())))
                && expressions.stream().allMatch(each -> each.matches(podLabels));
    }

    /** Returns the selector in the notation of {@code kubectl --selector}. Equal selectors give the same text. */
    public String text() {
        return Stream.concat(
                        labels.entrySet().stream()
                                .map(label -> label.getKey() + "=" + label.getValue())
                                .sorted(),
                        expressions.stream().map(Selector::term))
                .collect(Collectors.joining(","));
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        labels.forEach((key, value) -> json.withObjectProperty("matchLabels").put(key, value));
        for (LabelRequirement each : expressions) {
            ObjectNode expression = json.withArrayProperty("matchExpressions").addObject();
            expression.put("key", each.key()).put("operator", written(each.operator()));
            each.values()
                    .forEach(value -> expression.withArrayProperty("values").add(value));
        }
        return json;
    }

    private static String term(LabelRequirement requirement) {
        String values = "(" + String.join(",", requirement.values()) + ")";
        return switch (requirement.operator()) {
            case IN -> requirement.key() + " in " + values;
            case NOT_IN -> requirement.key() + " notin " + values;
            case EXISTS -> requirement.key();
            case DOES_NOT_EXIST -> "!" + requirement.key();
        };
    }

    private static Operator read(PodSelector.Operator operator) {
        return switch (operator) {
            case In -> Operator.IN;
            case NotIn -> Operator.NOT_IN;
            case Exists -> Operator.EXISTS;
            case DoesNotExist -> Operator.DOES_NOT_EXIST;
        };
    }

    private static String written(Operator operator) {
        return switch (operator) {
            case IN -> "In";
            case NOT_IN -> "NotIn";
            case EXISTS -> "Exists";
            case DOES_NOT_EXIST -> "DoesNotExist";
        };
    }
}
