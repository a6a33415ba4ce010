package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dfusebox.world.services=FIRST-LAST} chooses other seeds. A single seed is printed with its timelines. */
class ServiceSeedsTest {
    @Test
    void sampleOfServicesBreaksNoRule() {
        assertThat(ServiceSeeds.run(System.getProperty("fusebox.world.services", "0-9")))
                .as("the failed seeds")
                .isEmpty();
    }

    @Test
    @Tag("long")
    void manyServicesBreakNoRule() {
        assertThat(ServiceSeeds.run("10-299")).as("the failed seeds").isEmpty();
    }
}
