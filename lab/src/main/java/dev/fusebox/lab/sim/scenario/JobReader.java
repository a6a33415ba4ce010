package dev.fusebox.lab.sim.scenario;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses the key {@code job} of a scenario with that many members. */
record JobReader(YamlSource source, int members) {
    private static final long DEFAULT_STEP_NANOS = 200_000_000L;
    private static final long MIN_STEP_NANOS = 1_000_000L;

    Job read(Node node) {
        YamlMapping map = new YamlMapping(source, node, "job");
        Job job = new Job(
                map.word(
                        "pattern",
                        Map.of(
                                "AllReduce",
                                Job.Pattern.ALL_REDUCE,
                                "Pipeline",
                                Job.Pattern.PIPELINE,
                                "Server",
                                Job.Pattern.SERVER),
                        Job.Pattern.ALL_REDUCE),
                map.duration("step", DEFAULT_STEP_NANOS),
                map.find("pauses")
                        .map(list -> map.list(list, "pauses", (pause, key) -> pause(pause)))
                        .orElse(List.of()));
        map.end();
        if (job.stepNanos() < MIN_STEP_NANOS) {
            throw source.error(node, "step must be at least 1ms");
        }
        return job;
    }

    private Job.Pause pause(Node node) {
        YamlMapping map = new YamlMapping(source, node, "the pause");
        Job.Pause pause = new Job.Pause(
                map.duration("at"),
                map.find("members")
                        .map(list -> map.list(list, "members", (member, key) -> member(member, map.text(member, key))))
                        .orElseGet(() -> IntStream.range(0, members).boxed().toList()),
                map.duration("for", Job.Pause.FOREVER));
        map.end();
        return pause;
    }

    private int member(Node node, String name) {
        return IntStream.range(0, members)
                .filter(number -> name.equals("m" + number))
                .findFirst()
                .orElseThrow(() -> source.error(
                        node, "members must be m0 to m" + (members - 1) + ", not " + YamlSource.shown(name)));
    }
}
