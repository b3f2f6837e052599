// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.crypto;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds functions of the system's libsecp256k1, if it is installed. */
final class Secp256k1Library {
    private static final String NAME = "libsecp256k1";
    /**
     * The names on Debian 13 and later, Debian 12 and Ubuntu 24.04, and Ubuntu 22.04. The functions used here are
     * identical in all.
     */
    private static final List<String> FILES = List.of(NAME + ".so.2", NAME + ".so.1", NAME + ".so.0");

    private static final String CREATE_CONTEXT = "secp256k1_context_create";

    private static final @Nullable SymbolLookup LIBRARY = open();

    private Secp256k1Library() {}

    /** Returns whether the library is installed and exports all these functions. */
    static boolean has(String... functions) {
        SymbolLookup library = LIBRARY;
        return library != null
                && Stream.of(functions).allMatch(name -> library.find(name).isPresent());
    }

    @SuppressWarnings("restricted") // callers pass the signatures from the C headers
    static MethodHandle function(String name, FunctionDescriptor signature) {
        SymbolLookup library = LIBRARY;
        if (library == null) {
            throw new UnsatisfiedLinkError(NAME + " is not installed");
        }
        return Linker.nativeLinker()
                .downcallHandle(
                        library.find(name).orElseThrow(() -> new UnsatisfiedLinkError(NAME + " has no " + name)),
                        signature);
    }

    static MemorySegment context(int flags) {
        MethodHandle create = function(CREATE_CONTEXT, FunctionDescriptor.of(ADDRESS, JAVA_INT));
        try {
            return (MemorySegment) create.invokeExact(flags);
        } catch (Throwable e) {
            throw failed(CREATE_CONTEXT, e);
        }
    }

    static IllegalStateException failed(String function, Throwable cause) {
        return new IllegalStateException(function + " of " + NAME + " failed", cause);
    }

    @SuppressWarnings("restricted") // loads the library named above
    private static @Nullable SymbolLookup open() {
        for (String file : FILES) {
            try {
                return SymbolLookup.libraryLookup(file, Arena.global());
            } catch (IllegalArgumentException | IllegalCallerException | UnsatisfiedLinkError e) {
                // try the next name
            }
        }
        return null;
    }
}
