package dev.fusebox.world.life;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.life.Fault.Kind;
import dev.fusebox.world.life.Settings.Checker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** Plays a trace to the jobs of one rival in the simulated cluster, and then gives the first job a bug. It judges only by the world. */
final class Life implements AutoCloseable {
    /** The life ends when the job with the bug has held its nodes for this long. */
    static final int BUG_SECONDS = 3 * 3_600;

    /** A person is called when the ideal has worked for this long, and the job has not. */
    private static final int PATIENCE_SECONDS = 3_600;

    private static final int MAX_PODS = 16_000;
    private static final int RETRY_SECONDS = 10;

    final World world;
    final Account account = new Account();
    final IdleTime idle;

    private final Settings settings;
    private final Ideal ideal;
    private final Rival rival;
    private final Machines machines;
    private final Servers servers;
    private final Deque<Fault> coming;
    private final List<SimulatedJob> jobs;
    private final List<Bookkeeper> books = new ArrayList<>();
    private final List<SlownessReferee> referees = new ArrayList<>();
    private final List<Person> people = new ArrayList<>();
    private double begunAt;
    private int storageOutages;

    Life(Settings settings, List<Fault> faults, Ideal ideal, Rival rival) {
        this.settings = settings;
        this.ideal = ideal;
        this.rival = rival;
        coming = new ArrayDeque<>(faults);
        Grants grants =
                new Grants(Set.of(), Set.of(SimulatedJob.namespace(0), SimulatedJob.namespace(1)), false, false);
        world = new World(settings.seed(), Servers.nodeCount(settings), grants, MAX_PODS);
        world.operators.busy = true;
        machines = new Machines(world, rival == Rival.CHECKED ? Checker.DRAINS : settings.checker());
        servers = new Servers(world, settings, machines);
        jobs = IntStream.range(0, settings.jobs())
                .mapToObj(number -> new SimulatedJob(world, settings, rival, number, account, servers::place))
                .toList();
        idle = new IdleTime(world, () -> jobs.stream().allMatch(job -> job.program.rests()));
        idle.takesLongSteps = () -> jobs.stream().allMatch(job -> job.program.isSteady());
        machines.onDrain = this::onDrain;
        world.referee.onRemoval = pod -> referees.forEach(referee -> referee.onEviction(pod));
        world.referee.onRecord = (node, entry) -> referees.forEach(referee -> referee.onRecord(node, entry));
    }

    /** Starts the jobs, and plays the faults of that many seconds. */
    void playFaults(int seconds) {
        world.run(Limits.WARM_UP_SECONDS);
        for (SimulatedJob job : jobs) {
            job.submit();
            world.run(2);
        }
        if (!world.runUntil(
                () -> jobs.stream().allMatch(job -> job.program.isSteady()), settings.loadSeconds() + 300)) {
            throw new AssertionError("the jobs do not start" + world.timeline());
        }
        jobs.forEach(this::watch);
        begunAt = world.now();
        scheduleNextFault();
        while (now() < seconds) {
            pass(Math.min(seconds - now(), secondsWithoutCall()));
            books.forEach(book -> book.sample(now()));
            referees.forEach(SlownessReferee::sample);
            people.forEach(person -> person.attend(now()));
            jobs.forEach(this::callPersonIfNeeded);
        }
        books.forEach(book -> book.end(now()));
        world.referee.onRemoval = pod -> {};
    }

    private void watch(SimulatedJob job) {
        Bookkeeper book = new Bookkeeper(job.program, account);
        books.add(book);
        referees.add(new SlownessReferee(world, job, machines, account, book::onMove));
        if (settings.person()) {
            people.add(new Person(world, job, machines, account));
        }
    }

    /** Lets rank 0 of the first job raise before each checkpoint, from a moment at which the job works. */
    void playBug() {
        coming.clear();
        SimulatedJob job = jobs.getFirst();
        if (!job.program.isSteady()) {
            job.delete();
            machines.cordonAllBroken();
            job.submit();
            world.runUntil(job.program::isSteady, PATIENCE_SECONDS);
        }
        world.log("FAULT a bug");
        job.program.saves = false;
        job.program.alwaysCrash(pod -> pod.index() == 0, Crash.EXCEPTION);
        int from = now();
        while (!job.hasFailed() && now() < from + BUG_SECONDS) {
            skipAndRun(from + BUG_SECONDS - now());
        }
        if (job.hasFailed()) {
            account.bugSeconds = OptionalInt.of(now() - from);
        }
    }

    /** A job that waits or is slow must meet its person on time. */
    private int secondsWithoutCall() {
        boolean waits = jobs.stream().anyMatch(job -> job.workload().isPresent() && !job.program.isSteady());
        return people.stream()
                .mapToInt(person -> person.idleSeconds(now()))
                .reduce(waits ? PATIENCE_SECONDS / 20 : Integer.MAX_VALUE, Math::min);
    }

    private void pass(int atMost) {
        long closed = machines.sound()
                .filter(node -> node.isReady() && !node.takesPods())
                .count();
        long avoided = machines.sound()
                .filter(node -> node.takesPods() && node.softTaints() > 0)
                .count();
        double seconds = skipAndRun(atMost);
        account.closedSeconds += closed * seconds;
        account.avoidedSeconds += avoided * seconds;
    }

    /** Skips up to that many seconds, and runs for one. Returns the time that has passed. */
    private int skipAndRun(int atMost) {
        int skipped = idle.skip(atMost);
        if (skipped > 0) {
            jobs.forEach(job -> job.program.skip(skipped));
        }
        // The referee of notices needs a pod until its peers have been told of its end.
        if (skipped > 0 || rival != Rival.FUSEBOX) {
            world.forgetDeletedPods();
        }
        world.run(1);
        if (world.isOutOfHosts()) {
            throw new AssertionError("the life has created more than " + MAX_PODS + " pods");
        }
        return skipped + 1;
    }

    private void callPersonIfNeeded(SimulatedJob job) {
        Bookkeeper book = books.get(job.number);
        int workedAt = book.workedAt();
        boolean stuck = now() - workedAt >= PATIENCE_SECONDS
                && ideal.workedSeconds(job.number, workedAt, now()) >= PATIENCE_SECONDS;
        if (job.workload().isEmpty() || !(stuck || job.hasFailed())) {
            return;
        }
        world.log("CALL a person for " + SimulatedJob.namespace(job.number));
        book.onCall(job.hasFailed(), now());
        job.delete();
        world.after(SimulatedJob.PERSON_SECONDS, () -> {
            machines.cordonAllBroken();
            if (job.workload().isEmpty()) {
                job.submit();
            }
        });
    }

    private void scheduleNextFault() {
        Optional.ofNullable(coming.peek())
                .ifPresent(next -> world.after(Math.max(0, next.start() - now()), () -> {
                    if (coming.remove(next)) {
                        begin(next);
                        scheduleNextFault();
                    }
                }));
    }

    private void begin(Fault fault) {
        int seconds = fault.end() - now();
        if (fault.kind() == Kind.OPERATOR_OUTAGE) {
            world.log("FAULT " + fault);
            world.operators.loseAll(seconds);
        } else if (fault.kind() == Kind.LEADER_LOST) {
            world.log("FAULT " + fault);
            world.operators.leader().ifPresent(leader -> leader.lose(seconds));
        } else if (fault.kind() == Kind.STORAGE_OUTAGE) {
            world.log("FAULT " + fault);
            jobs.forEach(job -> onHit(job, fault));
            countStorageOutages(1);
            world.after(seconds, () -> countStorageOutages(-1));
        } else {
            servers.nodeOf(fault.server(), jobs).ifPresentOrElse(node -> hit(node, fault), () -> {
                if (seconds > RETRY_SECONDS && fault.kind().lasts()) {
                    world.after(RETRY_SECONDS, () -> begin(fault));
                }
            });
        }
    }

    private void countStorageOutages(int change) {
        storageOutages += change;
        jobs.forEach(job -> job.program.storageIsDown = storageOutages > 0);
    }

    private void hit(SimNode node, Fault fault) {
        world.log("FAULT " + fault + " on " + node);
        for (SimulatedJob job : jobs) {
            Optional<SimPod> pod = job.podOn(node);
            if (fault.kind() == Kind.SLOW_NODE) {
                books.get(job.number).onSlowNode(fault, pod.isPresent(), now());
            } else if (pod.isPresent()) {
                onHit(job, fault);
                hitRank(job, pod.get(), fault.kind());
            }
        }
        if (fault.kind().lasts()) {
            machines.breakDown(node, fault, fault.end() - now());
        }
    }

    private void onHit(SimulatedJob job, Fault fault) {
        books.get(job.number).onHit(fault, now());
        referees.get(job.number).onCause();
    }

    private void onDrain(SimNode node, Fault fault) {
        jobs.stream().filter(job -> job.podOn(node).isPresent()).forEach(job -> {
            referees.get(job.number).onCause();
            if (fault.kind() == Kind.SLOW_NODE) {
                books.get(job.number).onMove();
            }
        });
    }

    private static void hitRank(SimulatedJob job, SimPod pod, Kind kind) {
        switch (kind) {
            case CRASH -> job.program.crash(pod, Crash.SEGFAULT);
            case HANG -> job.program.hang(pod);
            case OUT_OF_MEMORY -> pod.killForMemory();
            default -> {}
        }
    }

    private int now() {
        return (int) Math.round(world.now() - begunAt);
    }

    /** Completes the account with the broken promises. */
    @Override
    public void close() {
        jobs.forEach(SimulatedJob::delete);
        account.violations.addAll(world.referee.notices.violations());
        world.close();
    }
}
