// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * An eBPF object file from the class path, loaded into the kernel. Loading needs BPF privileges and a BPF file system
 * (bpffs) for the pins. Closing it leaves pinned maps and attached programs in the kernel.
 */
final class LoadedObject {
    private static final int OPTIONS_BYTES = 32;

    private final Libbpf libbpf;
    private final MemorySegment object;

    /** Loads the object, with its pinned maps under {@code pins}. */
    LoadedObject(Libbpf libbpf, String resource, Path pins) {
        this.libbpf = libbpf;
        MethodHandle open = libbpf.function("bpf_object__open_file", ADDRESS, ADDRESS, ADDRESS);
        try (Arena arena = Arena.ofConfined();
                InputStream packed = LoadedObject.class.getResourceAsStream(resource)) {
            if (packed == null) {
                throw new KernelException("this StateMesh was built without " + resource);
            }
            Path file = Files.createTempFile("programs", ".o");
            try {
                Files.copy(packed, file, StandardCopyOption.REPLACE_EXISTING);
                MemorySegment options = Libbpf.struct(
                        arena, OPTIONS_BYTES, MemorySegment.NULL, 0, 0, arena.allocateFrom(pins.toString()));
                object = Libbpf.pointer(open, "reading " + resource, arena.allocateFrom(file.toString()), options);
                int code = Libbpf.call(libbpf.code("bpf_object__load", ADDRESS), object);
                if (code != 0) {
                    close();
                    throw new KernelException("the kernel rejected the eBPF programs: error " + -code);
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new KernelException("the programs cannot be written to a file", e);
        }
    }

    /** Returns a program's file descriptor. */
    int program(String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment program = Libbpf.pointer(
                    libbpf.function("bpf_object__find_program_by_name", ADDRESS, ADDRESS, ADDRESS),
                    "finding " + name,
                    object,
                    arena.allocateFrom(name));
            return Libbpf.call(libbpf.code("bpf_program__fd", ADDRESS), program);
        }
    }

    int descriptorOfMap(String name) {
        try (Arena arena = Arena.ofConfined()) {
            return Libbpf.call(
                    libbpf.code("bpf_object__find_map_fd_by_name", ADDRESS, ADDRESS), object, arena.allocateFrom(name));
        }
    }

    /** Returns a map. The sizes are not checked, and must match its C definition; a per-CPU value covers all CPUs. */
    KernelMap map(String name, int keyBytes, int valueBytes) {
        return new KernelMap(libbpf, name, descriptorOfMap(name), keyBytes, valueBytes);
    }

    /** Closes all descriptors. It must be called at most once. */
    void close() {
        Libbpf.call(libbpf.code("bpf_object__close", ADDRESS), object); // It returns nothing.
    }
}
