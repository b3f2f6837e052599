// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;

/** The functions of libbpf that are used here; iproute2 brings the library to every Debian and Ubuntu. */
@SuppressWarnings("restricted") // that is what the room is for
final class Libbpf {
    private static final List<String> NAMES = List.of("libbpf.so.1", "libbpf.so.0");

    private final Linker linker = Linker.nativeLinker();
    private final SymbolLookup library;

    Libbpf() {
        library = NAMES.stream()
                .flatMap(name -> {
                    try {
                        return Stream.of(SymbolLookup.libraryLookup(name, Arena.global()));
                    } catch (IllegalArgumentException e) {
                        return Stream.empty();
                    }
                })
                .findFirst()
                .orElseThrow(() -> new KernelException("libbpf is missing; install the package libbpf1 or libbpf0"));
    }

    /** Nothing but codes from now on. */
    void bePlain() {
        pointerOrNull(function("libbpf_set_print", ADDRESS, ADDRESS), MemorySegment.NULL);
    }

    MethodHandle function(String name, MemoryLayout answer, MemoryLayout... arguments) {
        return linker.downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(answer, arguments));
    }

    /** A function that answers a negative number when it fails. */
    MethodHandle code(String name, MemoryLayout... arguments) {
        return function(name, JAVA_INT, arguments);
    }

    /** One of the C library. */
    static MethodHandle ofSystem(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }

    /** Calls it; gives what it answered. */
    static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new KernelException("a call of libbpf failed", e);
        }
    }

    static MemorySegment pointer(MethodHandle function, String what, Object... arguments) {
        MemorySegment found = pointerOrNull(function, arguments);
        // versions before 1.0 answer with a small negative number
        if (found.address() == 0 || (found.address() > -4096 && found.address() < 0)) {
            throw new KernelException(what + " failed");
        }
        return found;
    }

    static MemorySegment pointerOrNull(MethodHandle function, Object... arguments) {
        try {
            return (MemorySegment) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new KernelException("a call of libbpf failed", e);
        }
    }

    /** Memory with these values one after the other, as C lays them out. */
    static MemorySegment struct(Arena arena, long sizeBytes, Object... values) {
        MemorySegment struct = arena.allocate(sizeBytes, Long.BYTES);
        struct.set(JAVA_LONG, 0, sizeBytes);
        long at = Long.BYTES;
        for (Object value : values) {
            switch (value) {
                case Integer number -> {
                    struct.set(JAVA_INT, at, number);
                    at += Integer.BYTES;
                }
                case MemorySegment pointer -> {
                    struct.set(ADDRESS, at, pointer);
                    at += Long.BYTES;
                }
                default -> throw new IllegalArgumentException("neither a number nor a pointer: " + value);
            }
        }
        return struct;
    }
}
