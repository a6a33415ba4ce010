package dev.fusebox.world.life;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.life.Fault.Kind;
import dev.fusebox.world.life.Settings.Checker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Breaks and repairs nodes, and plays the health checker and the person who close them. */
final class Machines {
    /** The time in which the health checker notices a broken node. */
    private static final int CHECKER_SECONDS = 30;

    private static final int REBOOT_SECONDS = 180;

    /** Is told of each node that the checker or a person is about to drain, and for which fault. */
    BiConsumer<SimNode, Fault> onDrain = (node, fault) -> {};

    private final World world;
    private final Checker checker;
    private final Map<SimNode, List<Fault>> open = new HashMap<>();

    /** The faults for which a node is cordoned. */
    private final List<Fault> cordoned = new ArrayList<>();

    Machines(World world, Checker checker) {
        this.world = world;
        this.checker = checker;
    }

    boolean isBroken(SimNode node) {
        return open.containsKey(node);
    }

    List<Fault> faultsOf(SimNode node) {
        return List.copyOf(open.getOrDefault(node, List.of()));
    }

    /** Breaks the node until its repair, which is done after that time. */
    void breakDown(SimNode node, Fault fault, double seconds) {
        open.computeIfAbsent(node, first -> new ArrayList<>()).add(fault);
        fault.kind().defect.ifPresent(node.defects::add);
        fault.slowness().ifPresent(node::slowDown);
        if (fault.kind() == Kind.LOST_NODE) {
            node.powerOff();
        } else if (fault.kind() == Kind.DRAIN) {
            cordon(node, fault);
            node.evictAll();
        }
        if (checker != Checker.NONE && fault.kind() != Kind.DRAIN && seconds > CHECKER_SECONDS) {
            world.after(CHECKER_SECONDS, () -> check(node, fault));
        }
        world.afterIdleTime(Math.max(2, seconds), () -> repair(node, fault));
    }

    /** Cordons all broken nodes until their repair, as a person does who looks into a job. */
    void cordonAllBroken() {
        world.nodes.forEach(node -> open.getOrDefault(node, List.of()).forEach(fault -> cordon(node, fault)));
    }

    /** Drains a slow node, which stays cordoned until its repair. */
    void drainForSlowness(SimNode node) {
        List<Fault> faults = faultsOf(node);
        faults.forEach(fault -> cordon(node, fault));
        drain(node, faults.getFirst());
    }

    private void drain(SimNode node, Fault fault) {
        onDrain.accept(node, fault);
        node.evictAll();
    }

    /** Returns the nodes that work, and have no fault. */
    Stream<SimNode> sound() {
        return world.nodes.stream().filter(node -> !isBroken(node));
    }

    private void check(SimNode node, Fault fault) {
        world.log("the health checker closes " + node);
        cordon(node, fault);
        if (checker == Checker.DRAINS && fault.kind() == Kind.LOST_NODE) {
            node.delete();
        } else if (checker == Checker.DRAINS) {
            drain(node, fault);
        }
    }

    private void cordon(SimNode node, Fault fault) {
        cordoned.add(fault);
        node.setUnschedulable(true);
    }

    /** A node that still runs a pod of a job is repaired without a reboot. */
    private void repair(SimNode node, Fault fault) {
        if (fault.kind() == Kind.LOST_NODE) {
            boot(node, fault);
        } else if (fault.reboots() && node.pods().stream().noneMatch(SimPod::isLive)) {
            cordon(node, fault);
            node.powerOff();
            world.afterIdleTime(REBOOT_SECONDS, () -> boot(node, fault));
        } else {
            reopen(node, fault);
        }
    }

    private void boot(SimNode node, Fault fault) {
        node.powerOn();
        world.after(2, () -> {
            node.reportNewBoot();
            reopen(node, fault);
        });
    }

    private void reopen(SimNode node, Fault fault) {
        world.log("REPAIRED " + node);
        fault.kind().defect.ifPresent(node.defects::remove);
        fault.slowness().ifPresent(node::repair);
        List<Fault> left = open.getOrDefault(node, new ArrayList<>());
        left.remove(fault);
        boolean closed = left.stream().anyMatch(cordoned::contains);
        if (cordoned.removeIf(fault::equals) || closed) {
            node.setUnschedulable(closed);
        }
        if (left.isEmpty()) {
            open.remove(node);
        }
    }
}
