package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.NameList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the diagnoses of pods for the end of a condition's message. */
final class DiagnosisText {
    /** The scheduler may have other words for each pod, and the API server limits the length of a message. */
    private static final int MAX_TEXTS = 8;

    private DiagnosisText() {}

    /** Returns {@code ". POD, POD: text"} for each distinct diagnosis of those kinds; empty if there is none. */
    static String of(List<PodFact> pods, PodDiagnosis.Kind... kinds) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (PodDiagnosis.Kind kind : kinds) {
            for (PodFact pod : pods) {
                pod.diagnosis(kind)
                        .ifPresent(text -> names.computeIfAbsent(text, key -> new ArrayList<>())
                                .add(pod.name()));
            }
        }
        return names.entrySet().stream()
                .limit(MAX_TEXTS)
                .map(entry -> ". " + NameList.of(entry.getValue()) + ": " + entry.getKey())
                .collect(Collectors.joining());
    }
}
