package dev.fusebox.demo.web;

import dev.fusebox.demo.group.Fault;
import dev.fusebox.demo.group.FaultRunner;
import dev.fusebox.demo.group.LocalGroup;
import dev.fusebox.demo.group.PodIdentity;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers {@code POST fault?action=kill&member=NAME}, which the page's buttons send. */
record FaultRoute(LocalGroup group, FaultRunner faults) {
    static final String HEAL = "heal";

    Answer answer(URI uri) throws IOException {
        Map<String, List<String>> query = new QueryStringDecoder(uri).parameters();
        if (List.of(HEAL).equals(query.get("action"))) {
            faults.heal();
            return Answer.NO_CONTENT;
        }
        Optional<Fault> fault = Stream.of(Fault.values())
                .filter(one -> List.of(one.action()).equals(query.get("action")))
                .findFirst();
        if (fault.isEmpty()) {
            return Answer.refusal(400, "The action must be kill, freeze, cut, hang or heal.");
        }
        Optional<PodIdentity> pod = group.pods().stream()
                .filter(one -> List.of(one.name()).equals(query.get("member")))
                .findFirst();
        if (pod.isEmpty()) {
            return Answer.refusal(400, "The group has no such member. Choose one that the page shows.");
        }
        return faults.inject(fault.get(), pod.get())
                .map(reason -> Answer.refusal(409, reason))
                .orElse(Answer.NO_CONTENT);
    }
}
