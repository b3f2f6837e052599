// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import net.statemesh.contracts.AddressChecksum;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/** Hexadecimal forms. The parsers throw {@link IllegalArgumentException}. */
public final class Hex {
    private Hex() {}

    /** An address in mixed case must have a valid EIP-55 checksum. */
    public static Address address(String text) {
        if (!text.matches("0x[0-9a-fA-F]{40}")) {
            throw new IllegalArgumentException("an address is 0x followed by 40 hexadecimal digits");
        }
        if (AddressChecksum.isWrong(text)) {
            throw new IllegalArgumentException("the checksum of " + text + " is wrong, so it is probably mistyped");
        }
        return Address.ofHex(text);
    }

    public static Word word(String text) {
        if (!text.matches("0x[0-9a-fA-F]{64}")) {
            throw new IllegalArgumentException("a hash is 0x followed by 64 hexadecimal digits");
        }
        return Word.ofHex(text);
    }

    public static String quantity(long number) {
        return "0x" + Long.toHexString(number);
    }
}
