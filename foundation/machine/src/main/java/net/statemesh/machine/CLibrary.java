// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Collections;

/** Links functions of the C library. Callers keep the handles in constants, so that the JIT compiler inlines them. */
public final class CLibrary {
    private CLibrary() {}

    @SuppressWarnings("restricted") // The callers take the signatures from the manual pages.
    public static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        return Linker.nativeLinker().downcallHandle(symbol(name), signature, options);
    }

    public static MemorySegment symbol(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    /** Returns the signature of a function whose parameters are all 64-bit words. */
    public static FunctionDescriptor words(MemoryLayout result, int count) {
        return FunctionDescriptor.of(
                result, Collections.nCopies(count, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new));
    }
}
