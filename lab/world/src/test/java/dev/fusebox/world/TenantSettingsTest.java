package dev.fusebox.world;

import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.fault.LastingFault;
import org.junit.jupiter.api.Test;

/** A tenant changes the spec of an unattended group beyond what its grant and its pods provide. */
class TenantSettingsTest extends UnattendedScenario {
    private static final String HOLD_FOR_EVER = "'nodeConditions':[{'type':'Ready'}],'healthyDelaySeconds':86400";

    @Test
    void badNodeIsReleasedAfterItsHourWhateverTheSpecSays() {
        start();
        inject(LastingFault.BAD_NODE, 0);
        await(node(0)::isHeld, 180);
        job.group.editRemediation(HOLD_FOR_EVER);

        await(() -> !node(0).isHeld(), HOUR + 30);
    }

    @Test
    void lostNodeIsReleasedAnHourAfterItsReturnWhateverTheSpecSays() {
        start();
        node(0).powerOff();
        await(node(0)::isHeld, 180);
        job.group.editRemediation(HOLD_FOR_EVER);
        node(0).powerOn();

        await(() -> !node(0).isHeld(), HOUR + 60);
    }

    @Test
    void commandsRestartInTheirPodsIfTheSpecNeedsARestartRuleThatThePodsLack() {
        start();
        job.group.edit("'fate':'RestartContainers','remediation':{'podAction':'Restart'}");
        for (int index = 0; index < 2; index++) {
            world.run(30);
            job.crash(pod(index), Crash.EXCEPTION);
            expectRecoveryWithin(30);
        }

        expectAfter(60);
    }
}
