// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.state;

import java.util.Arrays;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import org.jspecify.annotations.Nullable;

/** The code of an account that delegates to a contract (EIP-7702): 0xef0100, followed by the contract's address. */
public final class Delegation {
    private static final byte[] PREFIX = {(byte) 0xef, 1, 0};
    private static final int BYTES = PREFIX.length + Address.BYTES;

    private Delegation() {}

    /** Returns the address to which the code delegates, or null for any other code. */
    public static @Nullable Address target(Bytes code) {
        return code.size() == BYTES && Arrays.equals(code.shared(), 0, PREFIX.length, PREFIX, 0, PREFIX.length)
                ? Address.read(code.shared(), PREFIX.length)
                : null;
    }

    /**
     * Returns the code that delegates to {@code target}. The zero address clears a delegation, so its code is empty.
     */
    public static Bytes to(Address target) {
        if (target.equals(Address.ZERO)) {
            return Bytes.EMPTY;
        }
        byte[] code = Arrays.copyOf(PREFIX, BYTES);
        target.write(code, PREFIX.length);
        return Bytes.wrap(code);
    }
}
