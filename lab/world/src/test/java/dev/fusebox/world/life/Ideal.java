package dev.fusebox.world.life;

import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The rival that knows each fault at once. It moves the pod to a sound spare, or waits for the next repair, and loses
 * one start and its unsaved work. On a slow node it works on until it has a spare and has saved, or until the repair
 * if that costs less. This is arithmetic on the trace, without a cluster.
 */
final class Ideal {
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
        if (fault.kind().lasts()) {
            soundAt[fault.server()] = Math.max(soundAt[fault.server()], fault.end());
        }
        if (job != SPARE) {
            fault.slowness()
                    .ifPresentOrElse(
                            slowness -> workSlowly(job, fault, slowness),
                            () -> stop(job, fault, fault.kind().lasts() ? move(job, fault) : fault.start()));
        }
    }

    private void workSlowly(int job, Fault fault, Slowness slowness) {
        double share = slowness.size() / (1 + slowness.size());
        double untilSaved = settings.saving().withinSeconds() > 0
                ? 0
                : settings.saving().meanUnsavedSeconds() * (1 + slowness.size());
        double staying = share * (Math.min(fault.end(), settings.seconds()) - fault.start());
        double moving = share * (readyAt(spare(fault), fault) - fault.start() + untilSaved) + settings.loadSeconds();
        if (moving < staying) {
            move(job, fault);
        }
        account.losses.add(new Account.Loss(fault.kind(), fault.start(), Math.min(moving, staying)));
    }

    /** Returns when the pod has a sound server again. */
    private int move(int job, Fault fault) {
        int spare = spare(fault);
        jobs[fault.server()] = SPARE;
        jobs[spare] = job;
        return readyAt(spare, fault);
    }

    /** Returns the server that is sound first. That may be the one with the fault. */
    private int spare(Fault fault) {
        return IntStream.range(0, jobs.length)
                .filter(server -> jobs[server] == SPARE || server == fault.server())
                .boxed()
                .min(Comparator.comparingInt(server -> soundAt[server]))
                .orElseThrow();
    }

    private int readyAt(int spare, Fault fault) {
        int added = settings.autoscalerSeconds() > 0 ? fault.start() + settings.autoscalerSeconds() : Integer.MAX_VALUE;
        return Math.max(fault.start(), Math.min(soundAt[spare], added));
    }

    private void stop(int job, Fault fault, int resumesAt) {
        List<Outage> own = outages.get(job);
        int workedSince = own.isEmpty() ? 0 : own.getLast().until();
        int from = Math.max(fault.start(), workedSince);
        int until = Math.max(from, Math.min(settings.seconds(), resumesAt + settings.loadSeconds()));
        boolean saves = fault.kind() == Kind.DRAIN && settings.saving().withinSeconds() > 0;
        double unsaved =
                saves ? 0 : Math.min(from - workedSince, settings.saving().meanUnsavedSeconds());
        own.add(new Outage(from, until));
        account.losses.add(new Account.Loss(fault.kind(), fault.start(), until - from, unsaved));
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
