package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Disruptions of pods. None of them needs a repair by the operator.
 *
 * @param trainer the group of a Deployment
 * @param store the group of a StatefulSet
 */
record PodDisruptions(
        ClusterAccess access, EmbeddedCluster cluster, EventLog eventLog, SoakGroup trainer, SoakGroup store) {
    private static final int WORKERS = 3;

    /** Alternates between the groups, so that no disruption hides a late action for the previous one. */
    List<Disruption> all() {
        return List.of(
                new Disruption("crash with status 1", () -> crash(trainer, pod -> trainer.end(pod, 1))),
                new Disruption("rolling update of a StatefulSet", () -> roll(store, "statefulset")),
                new Disruption("Job whose workers finish", () -> job(false)),
                new Disruption("rolling update of a Deployment", () -> roll(trainer, "deployment")),
                new Disruption("crash by SIGKILL", () -> crash(store, pod -> kill(store, pod))),
                new Disruption("scaled to 0 and back", () -> scale(trainer)),
                new Disruption("Job with a worker that fails", () -> job(true)),
                new Disruption("group deleted after a crash", () -> deleteAfterCrash(store)));
    }

    private static String crash(SoakGroup group, Consumer<MemberPod> end) {
        long epoch = group.newest().epoch();
        MemberPod victim = group.pods().getFirst();
        long fromNanos = System.nanoTime();
        end.accept(victim);
        group.awaitBurnt(epoch);
        return victim.name() + ", " + intact(group.awaitIntact(epoch + 1), fromNanos);
    }

    private void kill(SoakGroup group, MemberPod pod) {
        cluster.kill(new Target.Container(group.namespace(), pod.name(), SampleWorkload.APPLICATION));
    }

    static String roll(SoakGroup group, String kind) {
        long fromNanos = System.nanoTime();
        String object = kind + "/" + SampleWorkload.NAME;
        GroupState after = group.change(() -> {
            group.kubectl("rollout", "restart", object);
            group.kubectl("rollout", "status", object, "--timeout=200s");
        });
        return intact(after, fromNanos);
    }

    private static String scale(SoakGroup group) {
        int members = group.pods().size();
        long fromNanos = System.nanoTime();
        GroupState after = group.change(() -> {
            group.kubectl("scale", "deployment/" + SampleWorkload.NAME, "--replicas=0");
            SoakGroup.await("scaled to 0", SoakGroup.TIMEOUT, () -> group.pods().isEmpty());
            group.kubectl("scale", "deployment/" + SampleWorkload.NAME, "--replicas=" + members);
        });
        return intact(after, fromNanos);
    }

    private String job(boolean oneFails) {
        try (SoakGroup job = new SoakGroup(access, eventLog, "life-job", SampleWorkload.Owner.JOB, WORKERS)) {
            long epoch = job.awaitIntact(1).epoch();
            String failed = "";
            if (oneFails) {
                MemberPod victim = job.pods().getFirst();
                job.end(victim, 1);
                job.awaitBurnt(epoch);
                job.awaitIntact(epoch + 1);
                failed = victim.name() + " failed and was replaced, ";
            }
            job.pods().forEach(pod -> job.end(pod, 0));
            job.kubectl("wait", "--for=condition=complete", "job/" + SampleWorkload.NAME, "--timeout=120s");
            return failed + "complete";
        }
    }

    private String deleteAfterCrash(SoakGroup group) {
        long epoch = group.newest().epoch();
        MemberPod victim = group.pods().getLast();
        kill(group, victim);
        group.awaitBurnt(epoch);
        long fromNanos = System.nanoTime();
        group.deleteGroup();
        double seconds = seconds(fromNanos);
        group.renew();
        group.awaitIntact(1);
        return String.format(Locale.ROOT, "gone after %.1f s, whole again under the same name", seconds);
    }

    static String intact(GroupState state, long fromNanos) {
        return String.format(Locale.ROOT, "whole in epoch %d after %.1f s", state.epoch(), seconds(fromNanos));
    }

    static double seconds(long fromNanos) {
        return (System.nanoTime() - fromNanos) / 1e9;
    }
}
