package dev.fusebox.e2e.life;

import dev.fusebox.e2e.cluster.EmbeddedCluster;
import dev.fusebox.e2e.cluster.MemberPod;
import dev.fusebox.e2e.cluster.SampleWorkload;
import dev.fusebox.e2e.cluster.Site;
import dev.fusebox.e2e.cluster.Target;
import dev.fusebox.e2e.observe.GroupState;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * What happens to pods. None of it calls for the operator.
 *
 * @param trainer of a Deployment
 * @param store of a StatefulSet
 */
record PodLife(Site site, EmbeddedCluster cluster, Diary diary, LivingGroup trainer, LivingGroup store) {
    private static final int WORKERS = 3;

    /** In an order in which nothing hides what might still be done about the one before: they take turns with the groups. */
    List<Happening> all() {
        return List.of(
                new Happening("crash with status 1", () -> crash(trainer, pod -> trainer.end(pod, 1))),
                new Happening("rolling update of a StatefulSet", () -> roll(store, "statefulset")),
                new Happening("Job whose workers finish", () -> job(false)),
                new Happening("rolling update of a Deployment", () -> roll(trainer, "deployment")),
                new Happening("crash by SIGKILL", () -> crash(store, pod -> kill(store, pod))),
                new Happening("scaled to 0 and back", () -> scale(trainer)),
                new Happening("Job with a worker that fails", () -> job(true)),
                new Happening("group deleted after a crash", () -> deleteAfterCrash(store)));
    }

    private static String crash(LivingGroup group, Consumer<MemberPod> end) {
        long epoch = group.newest().epoch();
        MemberPod victim = group.pods().getFirst();
        long fromNanos = System.nanoTime();
        end.accept(victim);
        group.awaitBurnt(epoch);
        return victim.name() + ", " + whole(group.awaitWhole(epoch + 1), fromNanos);
    }

    private void kill(LivingGroup group, MemberPod pod) {
        cluster.kill(new Target.Container(group.namespace(), pod.name(), SampleWorkload.APPLICATION));
    }

    static String roll(LivingGroup group, String kind) {
        long fromNanos = System.nanoTime();
        String object = kind + "/" + SampleWorkload.NAME;
        GroupState after = group.change(() -> {
            group.kubectl("rollout", "restart", object);
            group.kubectl("rollout", "status", object, "--timeout=200s");
        });
        return whole(after, fromNanos);
    }

    private static String scale(LivingGroup group) {
        int members = group.pods().size();
        long fromNanos = System.nanoTime();
        GroupState after = group.change(() -> {
            group.kubectl("scale", "deployment/" + SampleWorkload.NAME, "--replicas=0");
            LivingGroup.await(
                    "scaled to 0", LivingGroup.PATIENCE, () -> group.pods().isEmpty());
            group.kubectl("scale", "deployment/" + SampleWorkload.NAME, "--replicas=" + members);
        });
        return whole(after, fromNanos);
    }

    private String job(boolean oneFails) {
        try (LivingGroup job = new LivingGroup(site, diary, "life-job", SampleWorkload.Owner.JOB, WORKERS)) {
            long epoch = job.awaitWhole(1).epoch();
            String failed = "";
            if (oneFails) {
                MemberPod victim = job.pods().getFirst();
                job.end(victim, 1);
                job.awaitBurnt(epoch);
                job.awaitWhole(epoch + 1);
                failed = victim.name() + " failed and was replaced, ";
            }
            job.pods().forEach(pod -> job.end(pod, 0));
            job.kubectl("wait", "--for=condition=complete", "job/" + SampleWorkload.NAME, "--timeout=120s");
            return failed + "complete";
        }
    }

    private String deleteAfterCrash(LivingGroup group) {
        long epoch = group.newest().epoch();
        MemberPod victim = group.pods().getLast();
        kill(group, victim);
        group.awaitBurnt(epoch);
        long fromNanos = System.nanoTime();
        group.deleteGroup();
        double seconds = seconds(fromNanos);
        group.renew();
        group.awaitWhole(1);
        return String.format(Locale.ROOT, "gone after %.1f s, whole again under the same name", seconds);
    }

    static String whole(GroupState state, long fromNanos) {
        return String.format(Locale.ROOT, "whole in epoch %d after %.1f s", state.epoch(), seconds(fromNanos));
    }

    static double seconds(long fromNanos) {
        return (System.nanoTime() - fromNanos) / 1e9;
    }
}
