package dev.fusebox.agent.pace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the links of accelerators and network adapters from files that every user may read. The kernel describes them
 * in {@code Documentation/ABI}: {@code sysfs-bus-pci} and {@code sysfs-class-infiniband}. A link whose file is missing,
 * or has an unknown form, is left out. The speed of PCIe is not read, because a GPU lowers it whenever it rests. Blocks.
 *
 * <p>The number of virtual functions differs between nodes, and all of an adapter's functions share its links. So each
 * link counts once, with the model of the physical function.
 */
public final class SysfsLinks {
    private static final int MAX_LINKS = 64;
    private static final int MAX_FOLDER_ENTRIES = 4_096;
    private static final int MAX_FILE_BYTES = 64;

    /** Network controllers, display controllers such as GPUs, processing accelerators, and InfiniBand adapters. */
    private static final Pattern CLASS = Pattern.compile("0x(02..|03..|12..|0c06)..");

    /** A link that is down reads as 0, and a device that does not answer as 63. */
    private static final Pattern WIDTH = Pattern.compile("(1|2|4|8|12|16|32)");

    private static final Pattern ID = Pattern.compile("0x([0-9a-f]{4})");
    private static final Pattern ACTIVE = Pattern.compile("(4): ACTIVE");
    /** Such as {@code 400 Gb/sec (4X NDR)} or {@code 2.5 Gb/sec (1X SDR)}. */
    private static final Pattern RATE = Pattern.compile("([1-9][0-9]{0,4}(?:\\.[0-9])?) Gb/sec.*");

    private static final Pattern NAME = Pattern.compile("[!-~]{1,64}");

    private SysfsLinks() {}

    /** Returns the links below the folder at which sysfs is mounted. */
    public static Links read(Path sysfs) {
        List<Link> links = new ArrayList<>(ports(sysfs.resolve("class/infiniband")));
        for (Path device : list(sysfs.resolve("bus/pci/devices"))) {
            if (value(device, "class", CLASS).isPresent() && !isVirtual(device)) {
                value(device, "current_link_width", WIDTH)
                        .flatMap(lanes -> link(Link.Kind.PCIE_WIDTH, device, name(device), Integer.parseInt(lanes)))
                        .ifPresent(links::add);
            }
        }
        links.sort(Comparator.comparingInt(Link::getKindValue)
                .thenComparing(Link::getModel)
                .thenComparing(Link::getName));
        return Links.newBuilder()
                .addAllLinks(links.subList(0, Math.min(links.size(), MAX_LINKS)))
                .build();
    }

    /** A pod with a network of its own may see only a virtual function, which then stands for the physical one. */
    private static List<Link> ports(Path adapters) {
        Map<Path, Link> byPhysicalPort = new HashMap<>();
        for (Path adapter : list(adapters)) {
            Path device = adapter.resolve("device");
            boolean isVirtual = isVirtual(device);
            realPath(isVirtual ? device.resolve("physfn") : device).ifPresent(physical -> {
                for (Path port : list(adapter.resolve("ports"))) {
                    Path key = physical.resolve(name(port));
                    if (!isVirtual || !byPhysicalPort.containsKey(key)) {
                        port(adapter, port, physical).ifPresent(link -> byPhysicalPort.put(key, link));
                    }
                }
            });
        }
        return List.copyOf(byPhysicalPort.values());
    }

    private static Optional<Link> port(Path adapter, Path port, Path device) {
        return value(port, "state", ACTIVE)
                .flatMap(_ -> value(port, "rate", RATE))
                .map(gigabits -> (int) Math.round(1_000 * Double.parseDouble(gigabits)))
                .flatMap(megabits -> link(Link.Kind.PORT_RATE, device, name(adapter) + "/" + name(port), megabits));
    }

    private static Optional<Link> link(Link.Kind kind, Path device, String name, int value) {
        return value(device, "vendor", ID)
                .filter(_ -> NAME.matcher(name).matches())
                .flatMap(vendor -> value(device, "device", ID).map(id -> vendor + ":" + id))
                .map(model -> Link.newBuilder()
                        .setKind(kind)
                        .setModel(model)
                        .setName(name)
                        .setValue(value)
                        .build());
    }

    private static boolean isVirtual(Path device) {
        return Files.exists(device.resolve("physfn"), LinkOption.NOFOLLOW_LINKS);
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Returns the form's first group, if the whole file has that form. */
    private static Optional<String> value(Path folder, String file, Pattern form) {
        try (InputStream in = Files.newInputStream(folder.resolve(file))) {
            Matcher text = form.matcher(new String(in.readNBytes(MAX_FILE_BYTES), US_ASCII).strip());
            return text.matches() ? Optional.of(text.group(1)) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.limit(MAX_FOLDER_ENTRIES).sorted().toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }

    private static Optional<Path> realPath(Path link) {
        try {
            return Optional.of(link.toRealPath());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
