// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.SystemProgram;

/** The programs in this machine's kernel, with links to stand on, given packets as they come from pods and for pods. */
final class LoadedPrograms implements AutoCloseable {
    static final Place PLACE =
            new Place(Ipv4Range.of("10.77.0.0/16"), Ipv4Range.of("10.77.0.0/24"), Ipv4Range.of("10.77.1.1"));
    private static final int RUN_BYTES = 80;
    private static final int CONTEXT_BYTES = 192;
    private static final int CONTEXT_LINK = 40;
    private static final int BYTES_OUT = 28;
    private static final int RETURNED = 56;
    private static final int MAX_PACKET = 256;

    private final MethodHandle run = new Libbpf().code("bpf_prog_test_run_opts", JAVA_INT, ADDRESS);
    private final Path pins;
    private final String prefix;
    private final int links;
    private Datapath datapath;

    /** What a program said, and the packet as it left it. */
    record Ran(int verdict, Packet packet) {
        static final int PASSES = 0;
        static final int ELSEWHERE = 7;

        boolean passes() {
            return verdict == PASSES;
        }
    }

    /** @param prefix of the names of the links; no other test has the same */
    LoadedPrograms(Path pins, String prefix, int links) {
        this.pins = pins;
        this.prefix = prefix;
        this.links = links;
        command("mount", "-t", "bpf", "bpf", pins.toString());
        for (int i = 0; i < links; i++) {
            command("ip", "link", "add", prefix + i, "type", "bridge");
        }
        datapath = new Datapath(pins, PLACE);
    }

    Datapath datapath() {
        return datapath;
    }

    /** As the next agent does it. */
    void loadAgain() {
        datapath.close();
        datapath = new Datapath(pins, PLACE);
    }

    int link(int number) {
        return LinkNames.index(prefix + number).orElseThrow();
    }

    Ran run(int link, boolean isFromPod, Packet packet) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment context = arena.allocate(CONTEXT_BYTES, Long.BYTES);
            context.set(JAVA_INT, CONTEXT_LINK, link);
            MemorySegment data = arena.allocate(packet.bytes().length, Long.BYTES);
            data.copyFrom(MemorySegment.ofArray(packet.bytes()));
            MemorySegment out = arena.allocate(MAX_PACKET, Long.BYTES);
            MemorySegment options = Libbpf.struct(
                    arena,
                    RUN_BYTES,
                    data,
                    out,
                    packet.bytes().length,
                    MAX_PACKET,
                    context,
                    MemorySegment.NULL,
                    CONTEXT_BYTES,
                    0,
                    0,
                    1);
            assertThat(Libbpf.call(run, datapath.program(isFromPod), options)).isZero();
            byte[] left = out.asSlice(0, options.get(JAVA_INT, BYTES_OUT)).toArray(JAVA_BYTE);
            return new Ran(options.get(JAVA_INT, RETURNED), new Packet(left));
        }
    }

    @Override
    public void close() {
        for (int i = 0; i < links; i++) {
            command("ip", "link", "delete", prefix + i);
        }
        command("umount", pins.toString());
    }

    private static void command(String... words) {
        try {
            SystemProgram.Result ended = SystemProgram.of(List.of(words)).run();
            assertThat(ended.succeeded())
                    .as("%s: %s", List.of(words), ended.output())
                    .isTrue();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
