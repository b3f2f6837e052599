// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Loads the library built from {@code src/main/c}, once. */
final class FormsLibrary {
    private static final String RESOURCE = "libforms.so";
    private static final Optional<SymbolLookup> LIBRARY = open(Path.of(System.getProperty("java.io.tmpdir")));

    private FormsLibrary() {}

    static boolean isUsable() {
        return LIBRARY.isPresent();
    }

    /** Requires {@link #isUsable}. */
    static MethodHandle function(String name, FunctionDescriptor signature) {
        return function(LIBRARY.orElseThrow(), name, signature);
    }

    /**
     * Unpacks the library into the folder, loads it and deletes the file. Returns empty if the library or libgmp is
     * missing, the CPU is unsupported, native access is denied, or the folder is read-only or noexec.
     */
    @SuppressWarnings("restricted") // loads a bundled resource
    static Optional<SymbolLookup> open(Path folder) {
        try (InputStream packed = FormsLibrary.class.getResourceAsStream(RESOURCE)) {
            if (packed == null) {
                return Optional.empty();
            }
            Path file = Files.createTempFile(folder, "statemesh-", RESOURCE);
            try {
                // Files.copy would recreate the file, releasing its name and losing mode 0600
                Files.write(file, packed.readAllBytes());
                SymbolLookup library = SymbolLookup.libraryLookup(file, Arena.global());
                return start(library) ? Optional.of(library) : Optional.empty();
            } finally {
                Files.delete(file);
            }
        } catch (IOException | IllegalArgumentException | IllegalCallerException | UnsatisfiedLinkError e) {
            return Optional.empty();
        }
    }

    private static boolean start(SymbolLookup library) {
        MethodHandle supported = function(library, "forms_supported", FunctionDescriptor.of(ValueLayout.JAVA_BOOLEAN));
        MethodHandle start = function(library, "forms_start", FunctionDescriptor.ofVoid(ValueLayout.ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            if (!(boolean) supported.invokeExact()) {
                return false;
            }
            start.invokeExact(arena.allocateFrom(ValueLayout.JAVA_LONG, FareyTable.entries()));
            return true;
        } catch (Throwable e) {
            throw new AssertionError("forms_supported and forms_start cannot fail", e);
        }
    }

    @SuppressWarnings("restricted") // the signatures are those of forms.c
    private static MethodHandle function(SymbolLookup library, String name, FunctionDescriptor signature) {
        return Linker.nativeLinker().downcallHandle(library.findOrThrow(name), signature);
    }
}
