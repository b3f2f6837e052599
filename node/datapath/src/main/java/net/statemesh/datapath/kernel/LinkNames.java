// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;

/**
 * Looks up interface indexes. Java omits interfaces without an address, and /sys may show another network namespace.
 */
public final class LinkNames {
    private static final MethodHandle INDEX = Libbpf.ofSystem("if_nametoindex", ADDRESS);

    private LinkNames() {}

    /** Returns the index of an interface in this process's network namespace, if it exists. */
    public static OptionalInt index(String name) {
        try (Arena arena = Arena.ofConfined()) {
            int index = Libbpf.call(INDEX, arena.allocateFrom(name));
            return index == 0 ? OptionalInt.empty() : OptionalInt.of(index);
        }
    }
}
