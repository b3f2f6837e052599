// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BOOLEAN;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import supranational.blst.P1;

/**
 * A C function of the blst library that jblst ships, with its signature from blst.h. The Java classes of jblst do not suffice for EIP-2537:
 * they cannot map a field element to the curve, and they reject points that addition must accept.
 */
final class BlstFunction {
    private static final SymbolLookup LIBRARY = load();

    private final String name;
    private final MethodHandle handle;

    @SuppressWarnings("restricted") // callers give the signatures of the header
    private BlstFunction(String name, FunctionDescriptor signature) {
        this.name = name;
        handle = Linker.nativeLinker()
                .downcallHandle(LIBRARY.findOrThrow(name), signature)
                .asSpreader(Object[].class, signature.argumentLayouts().size())
                .asType(MethodType.methodType(boolean.class, Object[].class));
    }

    private static SymbolLookup load() {
        P1.generator(); // makes jblst load the library
        return SymbolLookup.loaderLookup();
    }

    /** A function that writes its result to its first argument. */
    static BlstFunction procedure(String name, MemoryLayout... arguments) {
        return new BlstFunction(name, FunctionDescriptor.ofVoid(arguments));
    }

    /** A function that takes one pointer and returns a boolean. */
    static BlstFunction predicate(String name) {
        return new BlstFunction(name, FunctionDescriptor.of(JAVA_BOOLEAN, ADDRESS));
    }

    /** Returns the result of a predicate, and false for a procedure. */
    boolean call(Object... arguments) {
        try {
            return (boolean) handle.invokeExact(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }
}
