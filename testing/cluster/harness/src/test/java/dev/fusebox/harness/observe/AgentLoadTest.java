package dev.fusebox.harness.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentLoadTest {
    private final Path processes;
    private final AgentLoad load;

    AgentLoadTest(@TempDir Path processes) {
        this.processes = processes;
        this.load = new AgentLoad(processes, "trainers");
    }

    @AfterEach
    void close() {
        load.close();
    }

    @Test
    void loadSamplerReportsCpuWaitsAndUsageOnlyOfAgentsInTheGivenNamespace() throws IOException {
        agent(7, "trainers");
        agent(9, "others");
        for (int second = 0; second < 3; second++) {
            thread(7, "C1 CompilerThre", 10 * second, 40 * second);
            thread(7, "fusebox-loop-1-", 10 * second, 5 * second);
            thread(9, "fusebox-loop-1-", 500 * second, 500 * second);
            load.sample(TimeUnit.SECONDS.toNanos(second));
        }

        assertThat(load.worstMillis().sorted()).containsExactly(40, 40);
        assertThat(load.loopMillis().sorted()).containsExactly(5, 5);
        assertThat(load.cores()).isCloseTo(0.02, within(1e-9));
    }

    @Test
    void idleParentOfAnAgentDoesNotLowerTheMeanUsage() throws IOException {
        agent(6, "trainers");
        Files.writeString(processes.resolve("6/comm"), "respawn\n");
        agent(7, "trainers");
        for (int second = 0; second < 2; second++) {
            thread(6, "respawn", 0, 0);
            thread(7, "fusebox-loop-1-", 10 * second, 0);
            load.sample(TimeUnit.SECONDS.toNanos(second));
        }

        assertThat(load.cores()).isCloseTo(0.01, within(1e-9));
    }

    @Test
    void cpuWaitIsScaledToOneSecondWhenASampleIsLate() throws IOException {
        agent(7, "trainers");
        thread(7, "any", 0, 0);
        load.sample(0);
        thread(7, "any", 0, 900);
        load.sample(TimeUnit.SECONDS.toNanos(3));

        assertThat(load.worstMillis().sorted()).containsExactly(300);
    }

    private void agent(int process, String namespace) throws IOException {
        Path folder = Files.createDirectories(processes.resolve(Integer.toString(process)));
        Files.writeString(folder.resolve("environ"), "FUSEBOX_POD_NAME=p\0FUSEBOX_NAMESPACE=" + namespace + "\0");
    }

    private void thread(int process, String name, int ranMillis, int waitedMillis) throws IOException {
        Path folder = Files.createDirectories(processes.resolve(process + "/task/" + (name.hashCode() & 0xffff)));
        Files.writeString(folder.resolve("comm"), name + "\n");
        Files.writeString(
                folder.resolve("schedstat"),
                TimeUnit.MILLISECONDS.toNanos(ranMillis) + " " + TimeUnit.MILLISECONDS.toNanos(waitedMillis) + " 3\n");
    }
}
