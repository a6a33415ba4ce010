package dev.fusebox.lab.sim.scenario;

import dev.fusebox.core.hang.RankSample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses the key {@code job} of a scenario with that many members. */
record JobReader(YamlSource source, int members) {
    private static final long DEFAULT_STEP_NANOS = 200_000_000L;
    private static final long MIN_STEP_NANOS = 1_000_000L;
    private static final int MAX_QUEUE = 1_024;
    private static final Map<String, Job.Cause> CAUSES = Map.of(
            "Code",
            Job.Cause.CODE,
            "Stopped",
            Job.Cause.STOPPED,
            "InterpreterLock",
            Job.Cause.INTERPRETER_LOCK,
            "OpenOperation",
            Job.Cause.OPEN_OPERATION,
            "OtherCollective",
            Job.Cause.OTHER_COLLECTIVE,
            "SkippedCollective",
            Job.Cause.SKIPPED_COLLECTIVE,
            "Kernel",
            Job.Cause.KERNEL,
            "Link",
            Job.Cause.LINK);

    Job read(Node node) {
        YamlMapping map = new YamlMapping(source, node, "job");
        Optional<Job.Ranks> ranks = map.find("ranks").map(this::ranks);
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
                        .map(list -> map.list(list, "pauses", (pause, key) -> pause(pause, ranks)))
                        .orElse(List.of()),
                ranks);
        map.end();
        if (job.stepNanos() < MIN_STEP_NANOS) {
            throw source.error(node, "step must be at least 1ms");
        }
        return job;
    }

    private Job.Ranks ranks(Node node) {
        YamlMapping map = new YamlMapping(source, node, "ranks");
        int perMember = map.integer("perMember", 8, 1, RankSample.MAX_PROCESSES);
        int all = members * perMember;
        Job.Ranks ranks = new Job.Ranks(
                perMember,
                map.integer("tensor", 1, 1, all),
                map.integer("stages", 1, 1, all),
                map.integer("queue", 1, 1, MAX_QUEUE),
                map.duration("sideGroup", 0));
        map.end();
        if (all % ((long) ranks.tensor() * ranks.stages()) != 0) {
            throw source.error(node, "tensor times stages must divide the " + all + " ranks");
        }
        return ranks;
    }

    private Job.Pause pause(Node node, Optional<Job.Ranks> ranks) {
        YamlMapping map = new YamlMapping(source, node, "the pause");
        Job.Pause pause = new Job.Pause(
                map.duration("at"),
                members(map, "members")
                        .orElseGet(() -> IntStream.range(0, members).boxed().toList()),
                map.duration("for", Job.Pause.FOREVER),
                ranks.isPresent() ? map.integer("process", 0, 0, ranks.get().perMember() - 1) : 0,
                ranks.isPresent() ? map.word("cause", CAUSES, Job.Cause.CODE) : Job.Cause.CODE,
                ranks.isPresent() && map.word("life", Map.of("Works", false, "Silent", true), false));
        map.end();
        return pause;
    }

    private Optional<List<Integer>> members(YamlMapping map, String name) {
        return map.find(name).map(list -> map.list(list, name, (member, key) -> member(member, map.text(member, key))));
    }

    private int member(Node node, String name) {
        return IntStream.range(0, members)
                .filter(number -> name.equals("m" + number))
                .findFirst()
                .orElseThrow(() -> source.error(
                        node, "members must be m0 to m" + (members - 1) + ", not " + YamlSource.shown(name)));
    }
}
