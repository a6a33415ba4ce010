package dev.fusebox.world.life;

import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The rival that knows each fault at once. It moves the pod to a sound spare, or waits for the next repair, and loses
 * one start and its unsaved work. This is arithmetic on the trace, without a cluster.
 */
final class Ideal {
    /** Half the time between two checkpoints. */
    private static final int UNSAVED_SECONDS = 15;

    private static final int SPARE = -1;

    final Account account = new Account();

    private final Settings settings;
    private final List<List<Outage>> outages = new ArrayList<>();

    /** By server, its job. */
    private final int[] jobs;

    /** By server, when it is or was repaired. */
    private final int[] soundAt;

    private record Outage(int from, int until) {}

    Ideal(Settings settings, List<Fault> faults) {
        this.settings = settings;
        jobs = new int[settings.allServers()];
        Arrays.setAll(
                jobs, server -> server / settings.servers() < settings.jobs() ? server / settings.servers() : SPARE);
        soundAt = new int[jobs.length];
        IntStream.range(0, settings.jobs()).forEach(job -> outages.add(new ArrayList<>()));
        faults.forEach(this::meet);
        account.bugSeconds = OptionalInt.of(0);
    }

    private void meet(Fault fault) {
        if (fault.kind() == Kind.STORAGE_OUTAGE) {
            IntStream.range(0, settings.jobs()).forEach(job -> stop(job, fault, fault.end()));
        }
        if (!fault.kind().hitsServer()) {
            return;
        }
        int job = jobs[fault.server()];
        int resumesAt = fault.start();
        if (fault.kind().lasts()) {
            soundAt[fault.server()] = Math.max(soundAt[fault.server()], fault.end());
            if (job != SPARE) {
                resumesAt = Math.max(resumesAt, move(job, fault));
            }
        }
        if (job != SPARE) {
            stop(job, fault, resumesAt);
        }
    }

    /** Returns when the pod has a sound server again. */
    private int move(int job, Fault fault) {
        jobs[fault.server()] = SPARE;
        int spare = IntStream.range(0, jobs.length)
                .filter(server -> jobs[server] == SPARE)
                .boxed()
                .min(Comparator.comparingInt(server -> soundAt[server]))
                .orElseThrow();
        jobs[spare] = job;
        boolean addsNode = settings.autoscalerSeconds() > 0;
        return Math.min(soundAt[spare], addsNode ? fault.start() + settings.autoscalerSeconds() : Integer.MAX_VALUE);
    }

    private void stop(int job, Fault fault, int resumesAt) {
        List<Outage> own = outages.get(job);
        int from = Math.max(
                fault.start() - UNSAVED_SECONDS,
                own.isEmpty() ? 0 : own.getLast().until());
        int until = Math.max(from, Math.min(settings.seconds(), resumesAt + settings.loadSeconds()));
        own.add(new Outage(from, until));
        account.losses.add(new Account.Loss(fault.kind(), fault.start(), until - from));
    }

    /** Returns for how long that job has worked between the two times. */
    int workedSeconds(int job, int from, int until) {
        return until
                - from
                - outages.get(job).stream()
                        .mapToInt(
                                outage -> Math.max(0, Math.min(until, outage.until()) - Math.max(from, outage.from())))
                        .sum();
    }
}
