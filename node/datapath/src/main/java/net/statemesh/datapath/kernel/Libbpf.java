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
import net.statemesh.machine.CLibrary;

/** Bindings to libbpf, which Debian and Ubuntu install with iproute2. */
@SuppressWarnings("restricted") // native calls are this module's purpose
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

    void disableLogging() {
        pointerOrNull(function("libbpf_set_print", ADDRESS, ADDRESS), MemorySegment.NULL);
    }

    MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        return linker.downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }

    /** Binds a function that returns a negative number on failure. */
    MethodHandle code(String name, MemoryLayout... arguments) {
        return function(name, JAVA_INT, arguments);
    }

    /** Binds a libc function. */
    static MethodHandle ofSystem(String name, MemoryLayout... arguments) {
        return CLibrary.function(name, FunctionDescriptor.of(JAVA_INT, arguments));
    }

    static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new KernelException("a call of libbpf failed", e);
        }
    }

    static MemorySegment pointer(MethodHandle function, String what, Object... arguments) {
        MemorySegment found = pointerOrNull(function, arguments);
        // Versions before 1.0 return errors as small negative pointers.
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

    /** Allocates a libbpf options struct: its size, followed by the values without padding. */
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
