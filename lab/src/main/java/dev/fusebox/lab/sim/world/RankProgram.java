package dev.fusebox.lab.sim.world;

import dev.fusebox.lab.sim.scenario.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes what one rank launches in each step of a job with data, tensor and pipeline parallelism. */
final class RankProgram {
    private RankProgram() {}

    /** The ranks {@code first}, {@code first + stride} and so on. */
    record Group(String name, int first, int stride, int size) {
        int rank(int index) {
            return first + index * stride;
        }
    }

    /** A kernel, which has a group of one rank; a transfer between two stages; or a collective. */
    record Call(String name, Group group, boolean collective) {
        boolean isKernel() {
            return group.size() == 1;
        }
    }

    static List<Call> step(int rank, int worldSize, Job.Ranks layout) {
        int tensor = layout.tensor();
        int replica = tensor * layout.stages();
        int stage = rank % replica / tensor;
        Call kernel = new Call("kernel", group("device", rank, 1, 1), false);
        Group tensorGroup = group("tensor", rank - rank % tensor, 1, tensor);
        Optional<Call> previous = stage > 0 ? Optional.of(transfer(rank - tensor, tensor)) : Optional.empty();
        Optional<Call> next = stage < layout.stages() - 1 ? Optional.of(transfer(rank, tensor)) : Optional.empty();
        List<Call> calls = new ArrayList<>();
        previous.ifPresent(calls::add);
        calls.addAll(List.of(kernel, new Call("all_gather", tensorGroup, true)));
        next.ifPresent(forthAndBack -> calls.addAll(List.of(forthAndBack, forthAndBack)));
        calls.addAll(List.of(kernel, new Call("reduce_scatter", tensorGroup, true)));
        previous.ifPresent(calls::add);
        calls.add(new Call("all_reduce", group("data", rank % replica, replica, worldSize / replica), true));
        calls.addAll(List.of(kernel, new Call("all_reduce", tensorGroup, true)));
        calls.add(new Call("barrier", group("world", 0, 1, worldSize), true));
        calls.removeIf(call -> call.collective() && call.group().size() == 1);
        return calls;
    }

    private static Call transfer(int lower, int stride) {
        return new Call("send_recv", group("pipeline", lower, stride, 2), false);
    }

    private static Group group(String kind, int first, int stride, int size) {
        return new Group(kind + first, first, stride, size);
    }
}
