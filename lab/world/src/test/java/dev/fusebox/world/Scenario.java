package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.World;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/** The base of tests that play one story. In each group, pod {@code i} starts on node {@code ni}. */
abstract class Scenario {
    static final String EVICT = "'podAction':'Evict'";
    static final String RESTART = "'podAction':'Restart'";
    static final String CORDON = "'podAction':'None','nodeAction':'Cordon'";
    static final String FENCE = "'podAction':'None'," + World.FENCE;
    static final String FORCE = EVICT + ",'forceDelete':true";
    static final String BOTH = EVICT + ",'nodeAction':'Cordon'";

    final World world = new World(1, 20);
    final SimNode node = world.nodes.getFirst();

    /** Starts a group of six, whose pods Kubernetes leaves on lost nodes. */
    SimGroup start(String remediation) {
        SimGroup group = world.addGroup("job", 6, remediation);
        group.restartsInPlace = remediation.contains(RESTART);
        group.tolerationSeconds = Integer.MAX_VALUE;
        world.warmUp();
        return group;
    }

    /** Lets that time pass, and checks all actions since the start. */
    void expectAfter(double seconds, String... actions) {
        world.run(seconds);
        assertThat(world.referee.actions()).as(world::timeline).containsExactly(actions);
        assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
    }

    /** Runs until the condition holds, and fails the test if that takes more than ten virtual minutes. */
    void await(BooleanSupplier condition) {
        assertThat(world.runUntil(condition, 600)).as(world::timeline).isTrue();
    }

    Replica leader() {
        return world.operators.leader().orElseThrow();
    }

    @AfterEach
    void close() {
        world.close();
    }
}
