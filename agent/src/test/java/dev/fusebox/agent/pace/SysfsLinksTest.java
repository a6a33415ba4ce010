package dev.fusebox.agent.pace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files are written from the kernel's documentation and source; none was recorded on a node with GPUs. */
class SysfsLinksTest {
    private static final String GPU = "0x030200";
    private static final String ADAPTER = "0x020700";
    private static final String ACTIVE = "4: ACTIVE";
    private static final String NDR = "400 Gb/sec (4X NDR)";

    private final Path sysfs;

    SysfsLinksTest(@TempDir Path sysfs) {
        this.sysfs = sysfs;
    }

    private Path device(String address, String type, String id, String width) throws IOException {
        Path device = Files.createDirectories(sysfs.resolve("devices").resolve(address));
        Files.createSymbolicLink(
                Files.createDirectories(sysfs.resolve("bus/pci/devices")).resolve(address), device);
        Files.writeString(device.resolve("class"), type + "\n");
        Files.writeString(device.resolve("vendor"), "0x15b3\n");
        Files.writeString(device.resolve("device"), "0x" + id + "\n");
        Files.writeString(device.resolve("current_link_width"), width + "\n");
        return device;
    }

    private Path virtualFunction(String address, Path physical) throws IOException {
        Path device = device(address, ADAPTER, "101e", "16");
        Files.createSymbolicLink(device.resolve("physfn"), physical);
        return device;
    }

    private void port(String name, Path device, String state, String rate) throws IOException {
        Path adapter = sysfs.resolve("class/infiniband").resolve(name);
        Path port = Files.createDirectories(adapter.resolve("ports/1"));
        Files.createSymbolicLink(adapter.resolve("device"), device);
        Files.writeString(port.resolve("state"), state + "\n");
        Files.writeString(port.resolve("rate"), rate + "\n");
    }

    private List<String> links() {
        return SysfsLinks.read(sysfs).getLinksList().stream()
                .map(link -> link.getKind() + " " + link.getModel() + " " + link.getName() + " " + link.getValue())
                .toList();
    }

    @Test
    void nodeWithoutTheFoldersHasNoLinks() {
        assertThat(links()).isEmpty();
    }

    @Test
    void acceleratorsAndAdaptersAreListedInOrderButNoDisksOrBridges() throws IOException {
        device("0000:2a:00.0", GPU, "2330", "8");
        device("0000:18:00.0", GPU, "2330", "16");
        device("0000:19:00.0", "0x120000", "74a1", "16");
        port("mlx5_0", device("0000:3b:00.0", ADAPTER, "1021", "16"), ACTIVE, NDR);
        device("0000:01:00.0", "0x010802", "a80a", "4");
        device("0000:00:01.0", "0x060400", "347a", "16");

        assertThat(links())
                .containsExactly(
                        "PCIE_WIDTH 15b3:1021 0000:3b:00.0 16",
                        "PCIE_WIDTH 15b3:2330 0000:18:00.0 16",
                        "PCIE_WIDTH 15b3:2330 0000:2a:00.0 8",
                        "PCIE_WIDTH 15b3:74a1 0000:19:00.0 16",
                        "PORT_RATE 15b3:1021 mlx5_0/1 400000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "63", "255", "-8", "x16", "16 lanes"})
    void oddWidthIsNoEvidence(String width) throws IOException {
        device("0000:18:00.0", GPU, "2330", width);

        assertThat(links()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"class", "vendor", "device", "current_link_width"})
    void missingFileHidesOnlyItsOwnDevice(String file) throws IOException {
        Files.delete(device("0000:18:00.0", GPU, "2330", "8").resolve(file));
        device("0000:2a:00.0", GPU, "2330", "16");

        assertThat(links()).containsExactly("PCIE_WIDTH 15b3:2330 0000:2a:00.0 16");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4: ACTIVE       | 2.5 Gb/sec (1X SDR) | 2500
            4: ACTIVE       | 10 Gb/sec (4X)      | 10000
            1: DOWN         | 10 Gb/sec (4X SDR)  | 0
            5: ACTIVE_DEFER | 400 Gb/sec (4X NDR) | 0
            4: ACTIVE       | 0 Gb/sec (1X SDR)   | 0
            4: ACTIVE       | fast                | 0
            """)
    void portCountsOnlyIfItIsActiveAndHasARate(String state, String rate, int megabits) throws IOException {
        port("mlx5_0", device("0000:3b:00.0", ADAPTER, "1021", "0"), state, rate);

        assertThat(links()).isEqualTo(megabits == 0 ? List.of() : List.of("PORT_RATE 15b3:1021 mlx5_0/1 " + megabits));
    }

    @Test
    void virtualFunctionsAddNoLinksButStandForAPortThatThePodCannotSee() throws IOException {
        Path physical = device("0000:3b:00.0", ADAPTER, "1021", "16");
        port("mlx5_10", virtualFunction("0000:3b:00.2", physical), ACTIVE, NDR);
        port("mlx5_3", virtualFunction("0000:3b:00.3", physical), ACTIVE, NDR);
        String width = "PCIE_WIDTH 15b3:1021 0000:3b:00.0 16";
        assertThat(links()).containsExactly(width, "PORT_RATE 15b3:1021 mlx5_10/1 400000");

        port("mlx5_2", physical, ACTIVE, NDR);
        assertThat(links()).containsExactly(width, "PORT_RATE 15b3:1021 mlx5_2/1 400000");
    }

    @Test
    void atMost64LinksAreListed() throws IOException {
        for (int bus = 0; bus < 70; bus++) {
            device("0000:%02x:00.0".formatted(bus), GPU, "2330", "16");
        }

        assertThat(links()).hasSize(64);
    }
}
