package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.RosterMember;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A group of three pods under fusebox-run, with a grace of 5 s and a fence time of 7 s. */
abstract class SupervisedGroupFixture {
    static final CommandFact RUNS = new CommandFact(true, true, false, Optional.empty());
    static final CommandFact NOT_STARTED = new CommandFact(true, false, false, Optional.empty());
    static final int FIVE_MINUTES = 300_000;

    /** The version that the agents state from now on. */
    String version = "0.7.0";

    VirtualCluster cluster = new VirtualCluster();

    void attached(int minMembers) {
        cluster.pods(3).controller.spec(new TestingSpec().minMembers(minMembers).spec());
        for (int i = 0; i < 3; i++) {
            change(i, pod -> pod.command(RUNS));
            attach(i);
        }
    }

    void attach(int number, GroupReport... known) {
        AgentHello.Builder hello = AgentHello.newBuilder()
                .setMember(uid(number))
                .setNamespace("shop")
                .setAgentVersion(version)
                .addAllGroups(List.of(known))
                .setSupervisors(SupervisorReports.getDefaultInstance());
        cluster.agentStates.attached(hello.build(), cluster.nowNanos);
        cluster.controller.reattached(uid(number));
    }

    void training(int minMembers) {
        attached(minMembers);
        supervisors(WAITING, 0, 1, 2);
        cluster.run(100);
        cluster.run(100);
        agents(FuseState.INTACT, 0, 1, 2);
        supervisors(RUNNING, 0, 1, 2);
        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(1, Fuse.INTACT));
        cluster.run(60_000);
    }

    /** Pod 1 falls silent; the others burn the fuse 400 ms after they first suspected it, and end their commands. */
    void losePod1() {
        cluster.suspects(0, 1, 1);
        cluster.run(0);
        cluster.run(400);
        agents(FuseState.BURNT, 0, 2);
        cluster.accuse(0, 1, 1);
        cluster.accuse(2, 1, 1);
        supervisors(WAITING, 0, 2);
        cluster.run(0);
    }

    void agents(FuseState fuse, int... numbers) {
        for (int number : numbers) {
            cluster.report(number, 1, fuse);
        }
    }

    void supervisors(SupervisorReport.State state, int... numbers) {
        for (int number : numbers) {
            supervisor(number, "cart", state);
        }
    }

    void supervisor(int number, String group, SupervisorReport.State state) {
        SupervisorReports.Builder reports = SupervisorReports.newBuilder();
        reports.addReportsBuilder()
                .setGroup(group)
                .setState(state)
                .setEpoch(cluster.controller.epoch())
                .setGraceMilliseconds(5_000)
                .setFenceMilliseconds(7_000);
        cluster.agentStates.onContact(uid(number), cluster.nowNanos);
        cluster.agentStates.supervisors(uid(number), reports.build());
    }

    void change(int number, UnaryOperator<TestingPod> change) {
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> change.apply(TestingPod.like(pod)).fact());
    }

    void delete(int number, long graceSeconds) {
        Instant deadline = Instant.EPOCH.plusNanos(cluster.nowNanos).plusSeconds(graceSeconds);
        Optional<CommandFact.Deletion> deletion = Optional.of(new CommandFact.Deletion(deadline, graceSeconds));
        change(number, pod -> pod.ending(true).command(new CommandFact(true, true, false, deletion)));
    }

    /** Runs for that long, while the agents of these pods say that their commands still run. Returns the epoch. */
    long epochAfter(long milliseconds, int... ending) {
        for (long passed = 0; passed < milliseconds; passed += 100) {
            supervisors(RUNNING, ending);
            cluster.run(100);
        }
        return cluster.state().epoch();
    }

    BarrierStatus lastStatus(int number) {
        return cluster.pushes.stream()
                .filter(push -> push.uid().equals(uid(number)) && push.message().hasBarrier())
                .toList()
                .getLast()
                .message()
                .getBarrier();
    }

    List<String> founders() {
        cluster.run(0);
        return cluster.rosters(0).getLast().getMembersList().stream()
                .filter(member -> member.getJoinedRevision() == 1)
                .map(RosterMember::getId)
                .toList();
    }
}
