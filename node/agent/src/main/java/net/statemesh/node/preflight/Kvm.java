// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.preflight;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.machine.CLibrary;

/**
 * Probes hardware virtualization. {@code /dev/kvm} can exist although the CPU, the firmware or another hypervisor
 * prevents its use.
 */
public final class Kvm {
    public static final String DEVICE = "/dev/kvm";

    /** The device can be shared, so a node offers one unit of it for each pod that it can run. */
    public static final int UNITS = 110;

    private static final int O_RDWR_CLOEXEC = 0x80002;
    private static final long KVM_CREATE_VM = 0xae01;

    private Kvm() {}

    public static boolean works() {
        return works(Path.of("/"));
    }

    static boolean works(Path root) {
        try (Stream<String> cpu = Files.lines(root.resolve("proc/cpuinfo"))) {
            return cpu.anyMatch(line -> line.matches("flags.* (vmx|svm)( .*)?"))
                    && createsMachine(root.resolve(DEVICE.substring(1)));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean createsMachine(Path device) {
        try (Arena arena = Arena.ofConfined()) {
            int kvm = call("open", arena.allocateFrom(device.toString()).address(), O_RDWR_CLOEXEC);
            int machine = kvm < 0 ? -1 : call("ioctl", kvm, KVM_CREATE_VM);
            IntStream.of(machine, kvm)
                    .filter(descriptor -> descriptor >= 0)
                    .forEach(descriptor -> call("close", descriptor, 0));
            return machine >= 0;
        }
    }

    /** Calls a C function with two integer arguments and a zero. */
    private static int call(String function, long first, long second) {
        try {
            return (int) CLibrary.function(
                            function, CLibrary.words(ValueLayout.JAVA_INT, 3), Linker.Option.firstVariadicArg(2))
                    .invokeExact(first, second, 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
