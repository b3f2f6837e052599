// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The filter at one outer interface. It stays until it is taken away or the machine stops. Layouts as in {@code shield.bpf.c}. */
public final class Shield {
    public static final int MAX_PORTS = 2048;
    public static final int MAX_BLOCKED = 65_536;

    private static final String OBJECT = "/shield.bpf.o";
    private static final int XDP = 37;
    private static final int IN_THE_DRIVER = 4;
    private static final int BEHIND_THE_DRIVER = 2;
    private static final int LINK_OPTIONS_BYTES = 16;
    private static final int SOURCE_BYTES = 20;
    private static final int IPV6_BITS = 128;

    private final Libbpf libbpf = new Libbpf();
    private final Pins kept = new Pins(libbpf);
    private final Path folder;
    private final int link;

    /** What became of a packet for one of the ports. */
    public enum Outcome {
        PASSED,
        MALFORMED,
        BLOCKED,
        REFLECTED,
        OVER_RATE,
        COOKIE
    }

    /** Addresses that begin with the same {@code bits}. */
    public record Prefix(InetAddress first, int bits) {}

    /**
     * What it guards, and against whom.
     *
     * @param ports of TCP and UDP
     * @param packetsPerSecond of one client, an IPv4 address or an IPv6 /64; 0: no limit
     */
    public record Settings(Set<Integer> ports, List<Prefix> blocked, int packetsPerSecond) {}

    /**
     * @param pins folder on a BPF file system
     * @param link number of the interface
     */
    public Shield(Path pins, int link) {
        folder = pins.resolve(Integer.toString(link));
        this.link = link;
    }

    /**
     * Takes the place of the one that is there, between two packets; the counts begin anew.
     *
     * @param hasDevice whether hardware is behind the interface. A veth takes the program too, but then loses what it sends back
     */
    public void raise(Settings settings, boolean hasDevice) {
        LoadedObject object = new LoadedObject(libbpf, OBJECT, folder);
        libbpf.bePlain();
        fill(object, settings);
        try {
            Files.createDirectories(folder);
            if (!kept.replaceProgram(hook(), object.program("shield"))) {
                Files.deleteIfExists(hook());
                attach(object.program("shield"), hasDevice);
            }
            Files.deleteIfExists(outcomes());
            kept.pin(object.descriptorOfMap("outcomes"), outcomes());
        } catch (IOException e) {
            throw new KernelException("the shield cannot be kept in " + folder, e);
        }
    }

    private static void fill(LoadedObject object, Settings settings) {
        long costNanos =
                settings.packetsPerSecond() == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / settings.packetsPerSecond();
        KernelMap ports = object.map("ports", Short.BYTES, Long.BYTES);
        settings.ports()
                .forEach(port -> ports.write(
                        Layout.port(port),
                        Layout.struct(Long.BYTES).putLong(costNanos).flip()));
        KernelMap blocked = object.map("blocked", SOURCE_BYTES, 1);
        settings.blocked().forEach(prefix -> blocked.write(source(prefix), Layout.struct(1)));
    }

    private static ByteBuffer source(Prefix prefix) {
        byte[] address = prefix.first().getAddress();
        ByteBuffer source = Layout.struct(SOURCE_BYTES).putInt(IPV6_BITS - address.length * Byte.SIZE + prefix.bits());
        if (prefix.first() instanceof Inet4Address) {
            source.putLong(0).putShort((short) 0).putShort((short) -1);
        }
        return source.put(address).flip();
    }

    private void attach(int program, boolean hasDevice) {
        int made = hasDevice ? create(program, IN_THE_DRIVER) : -1;
        made = made < 0 ? create(program, BEHIND_THE_DRIVER) : made;
        if (made < 0) {
            throw new KernelException("the XDP program cannot be attached (error " + -made
                    + "); an interface can have only one XDP program");
        }
        kept.keep(made, hook());
    }

    private int create(int program, int where) {
        try (Arena arena = Arena.ofConfined()) {
            return Libbpf.call(
                    libbpf.code("bpf_link_create", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS),
                    program,
                    link,
                    XDP,
                    Libbpf.struct(arena, LINK_OPTIONS_BYTES, where));
        }
    }

    /** Packets since it was raised; empty where it is not. */
    public Optional<Map<Outcome, Long>> counts() {
        int descriptor = kept.open(outcomes());
        if (descriptor < 0) {
            return Optional.empty();
        }
        int processors = Libbpf.call(libbpf.code("libbpf_num_possible_cpus"));
        KernelMap map = new KernelMap(libbpf, "outcomes", descriptor, Integer.BYTES, processors * Long.BYTES);
        Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
        int index = 0;
        for (Outcome outcome : Outcome.values()) {
            LongBuffer each = map.find(Layout.number(index++))
                    .orElseThrow()
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer();
            counts.put(
                    outcome, IntStream.range(0, processors).mapToLong(each::get).sum());
        }
        kept.close(descriptor);
        return Optional.of(counts);
    }

    /** Says whether there was one. */
    public boolean lower() {
        int known = kept.open(hook());
        if (known >= 0) {
            // without its file it would go too, but some time later
            Libbpf.call(libbpf.code("bpf_link_detach", JAVA_INT), known);
            kept.close(known);
        }
        try {
            for (Path each : List.of(hook(), outcomes(), folder)) {
                Files.deleteIfExists(each);
            }
        } catch (IOException e) {
            throw new KernelException("the shield cannot be removed from " + folder, e);
        }
        return known >= 0;
    }

    private Path hook() {
        return folder.resolve("hook");
    }

    private Path outcomes() {
        return folder.resolve("outcomes");
    }
}
