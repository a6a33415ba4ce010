package dev.fusebox.demo.web;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import dev.fusebox.demo.group.Fault;
import dev.fusebox.demo.group.FaultRunner;
import dev.fusebox.demo.group.LocalGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** The page's stream of server-sent events. Each message has all facts, as the operator and the agents gave them. */
record FactStream(LocalGroup group, FaultRunner faults) {
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Sends messages until the page closes the connection. */
    void serve(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        while (true) {
            exchange.getResponseBody().write(("data: " + message() + "\n\n").getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            Uninterruptibles.sleepUninterruptibly(PERIOD);
        }
    }

    private ObjectNode message() {
        ObjectNode message =
                JSON.createObjectNode().put("now", Instant.now().toString()).put("reset", true);
        ObjectNode source = message.putObject("source").put("kind", "demo").put("group", LocalGroup.KEY);
        ArrayNode actions = source.putArray("actions");
        Stream.of(Fault.values()).map(Fault::action).forEach(actions::add);
        if (faults.canHeal()) {
            actions.add(FaultRoute.HEAL);
        }
        faults.busy().ifPresent(sentence -> source.put("busy", sentence));
        message.putObject("groups").set(LocalGroup.KEY, group.failureGroup());
        ArrayNode pods = message.putObject("pods").putArray(LocalGroup.KEY);
        group.pods()
                .forEach(pod -> pods.addObject()
                        .put("name", pod.name())
                        .put("node", pod.node())
                        .put("phase", "Running"));
        message.putObject("views").putArray(LocalGroup.KEY).addAll(group.views());
        message.putArray("notices");
        return message;
    }
}
