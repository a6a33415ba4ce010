package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import recorder.ObjectFile;

/** Lets services and jobs fail in the simulated cluster, and records what its API server then holds. */
public final class ClusterObjects {
    private final Path folder;

    public ClusterObjects(Path folder) {
        this.folder = folder;
    }

    public void record() throws IOException {
        service("service-cordon", "'nodeAction':'Cordon'");
        service("service-taint", "'nodeAction':'Taint'");
        service("service-template", World.FENCE);
        job();
    }

    /** An application fails, and then a node. Their repairs spend the budget. */
    private void service(String name, String nodeAction) throws IOException {
        try (World world = new World(1, 6)) {
            Map<String, JsonNode> objects = watch(world);
            SimGroup group = world.addGroup("job", 4, "'podAction':'Evict','maxActions':2," + nodeAction);
            world.warmUp();
            group.pod(0).setUnhealthy(true);
            world.run(100);
            SimNode node = group.pod(1).node;
            node.powerOff();
            await(world, () -> node.isHeld() || node.isFenced(), 300);
            world.run(10);
            ObjectFile.write(folder, name, objects);
        }
    }

    /** A job hangs, leaves a bad node, and loses another node. Later, Fusebox opens the bad node again. */
    private void job() throws IOException {
        try (World world = new World(1, 6, UnattendedJob.GRANTS)) {
            Map<String, JsonNode> objects = watch(world);
            world.run(70);
            UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.JOB_SET, 3));
            Program program = new Program(world, 3);
            program.reportsSteps = true;
            job.run(program);
            await(world, job::works, 60);
            world.run(120);
            program.hang(job.workload.pod(2));
            world.run(900);

            SimNode bad = job.workload.pod(0).node;
            program.alwaysCrash(pod -> pod.node == bad, Crash.EXCEPTION);
            await(world, () -> bad.isHeld() && job.works() && job.workload.pod(0).node != bad, 900);
            world.run(60);
            SimNode lost = job.workload.pod(1).node;
            lost.powerOff();
            await(world, () -> job.group.status().path("fuse").asText().equals("Burnt"), 120);
            world.run(5);
            ObjectFile.write(folder, "job-interrupted", objects);

            world.run(300);
            lost.powerOn();
            await(world, () -> bad.taints().noneMatch(taint -> taint.toString().contains("\"NoSchedule")), 4_000);
            world.run(10);
            ObjectFile.write(folder, "job-recovered", objects);
        }
    }

    /** Returns the objects that change from now on, without the Leases of the simulation. */
    private static Map<String, JsonNode> watch(World world) {
        Map<String, JsonNode> objects = new TreeMap<>();
        world.api.model.watch(change -> {
            if (change.after().isMissingNode()) {
                objects.remove(change.path());
            } else if (!change.path().contains("/leases/")) {
                objects.put(change.path(), change.after());
            }
        });
        world.nodes.forEach(node -> objects.put(node.path, world.api.model.stored(node.path)));
        return objects;
    }

    private static void await(World world, BooleanSupplier condition, int seconds) {
        if (!world.runUntil(condition, seconds)) {
            throw new IllegalStateException("the scenario did not get as far as expected:" + world.timeline());
        }
    }
}
