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

/**
 * The XDP filter on one external interface. It stays until it is removed or the machine stops. The layouts must match
 * {@code shield.bpf.c}.
 */
public final class Shield {
    public static final int MAX_PORTS = 2048;
    public static final int MAX_BLOCKED = 65_536;

    private static final String OBJECT = "/shield.bpf.o";
    private static final int XDP = 37;
    private static final int NATIVE_MODE = 4;
    private static final int GENERIC_MODE = 2;
    private static final int LINK_OPTIONS_BYTES = 16;
    private static final int SOURCE_BYTES = 20;
    private static final int IPV6_BITS = 128;

    private final Libbpf libbpf = new Libbpf();
    private final Pins kept = new Pins(libbpf);
    private final Path folder;
    private final int link;

    /** The result for a packet to a protected port. */
    public enum Outcome {
        PASSED,
        MALFORMED,
        BLOCKED,
        REFLECTED,
        OVER_RATE,
        COOKIE
    }

    /** A CIDR block. */
    public record Prefix(InetAddress first, int bits) {}

    /**
     * The filter's configuration. The caller validates it, including {@link Shield#MAX_PORTS} and
     * {@link Shield#MAX_BLOCKED}.
     *
     * @param ports the protected TCP and UDP ports
     * @param packetsPerSecond the limit per IPv4 address or IPv6 /64, or 0 for none
     */
    public record Settings(Set<Integer> ports, List<Prefix> blocked, int packetsPerSecond) {}

    /** Refers to the filter on interface index {@code link}, with {@code pins} on a BPF file system. */
    public Shield(Path pins, int link) {
        folder = pins.resolve(Integer.toString(link));
        this.link = link;
    }

    /**
     * Installs or atomically replaces the filter, and resets the counts.
     *
     * @param hasDevice whether the interface is physical. A veth accepts native XDP too, but loses the replies.
     */
    public void raise(Settings settings, boolean hasDevice) {
        LoadedObject object = new LoadedObject(libbpf, OBJECT, folder);
        libbpf.disableLogging();
        try {
            fill(object, settings);
            Files.createDirectories(folder);
            if (!kept.replaceProgram(hook(), object.program("shield"))) {
                Files.deleteIfExists(hook());
                attach(object.program("shield"), hasDevice);
            }
            Files.deleteIfExists(outcomes());
            kept.pin(object.descriptorOfMap("outcomes"), outcomes());
        } catch (IOException e) {
            throw new KernelException("the shield cannot be kept in " + folder, e);
        } finally {
            object.close();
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
        int made = hasDevice ? create(program, NATIVE_MODE) : -1;
        made = made < 0 ? create(program, GENERIC_MODE) : made;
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

    /** Whether the filter of this interface index is pinned. It does not load libbpf. */
    public static boolean isPinned(Path pins, int link) {
        return Files.exists(pins.resolve(Integer.toString(link)).resolve("hook"));
    }

    /** Returns the packet counts, or empty if no filter is installed. */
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

    /** Removes the filter and returns whether there was one. */
    public boolean lower() {
        int known = kept.open(hook());
        if (known >= 0) {
            // Unpinning alone would detach it only after a delay.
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
