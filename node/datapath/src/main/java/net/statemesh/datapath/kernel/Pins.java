// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Pins eBPF objects in a BPF file system, so that they outlive this process. */
final class Pins {
    private final MethodHandle open;
    private final MethodHandle pin;
    private final MethodHandle updateLink;
    private final MethodHandle close;

    Pins(Libbpf libbpf) {
        open = libbpf.code("bpf_obj_get", ADDRESS);
        pin = libbpf.code("bpf_obj_pin", JAVA_INT, ADDRESS);
        updateLink = libbpf.code("bpf_link_update", JAVA_INT, JAVA_INT, ADDRESS);
        close = Libbpf.ofSystem("close", JAVA_INT);
    }

    /** Returns a file descriptor, or a negative number if the pin cannot be opened. */
    int open(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            return Libbpf.call(open, arena.allocateFrom(file.toString()));
        }
    }

    void pin(int descriptor, Path file) {
        try (Arena arena = Arena.ofConfined()) {
            int code = Libbpf.call(pin, descriptor, arena.allocateFrom(file.toString()));
            if (code != 0) {
                throw new KernelException(file + " cannot be created: error " + -code);
            }
        }
    }

    /** Pins a BPF link and closes its descriptor. */
    void keep(int hook, Path file) {
        try {
            pin(hook, file);
        } finally {
            close(hook);
        }
    }

    /** Atomically replaces the program of a pinned BPF link. Returns whether that succeeded. */
    boolean replaceProgram(Path hook, int program) {
        int known = open(hook);
        if (known < 0) {
            return false;
        }
        int code = Libbpf.call(updateLink, known, program, MemorySegment.NULL);
        close(known);
        return code == 0;
    }

    void close(int descriptor) {
        Libbpf.call(close, descriptor);
    }
}
