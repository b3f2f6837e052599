// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static com.esaulpaugh.headlong.abi.Address.toChecksumAddress;

/** The checksum of EIP-55, which wallets encode in the case of an address's letters. */
public final class AddressChecksum {
    private AddressChecksum() {}

    /** Returns the address, which must be 0x and 40 hexadecimal digits, with its checksum. */
    public static String of(String address) {
        return toChecksumAddress(address);
    }

    /** Returns whether the text is an address in mixed case whose checksum is wrong. An address in one case has no checksum. */
    public static boolean isWrong(String text) {
        return text.matches("0x\\p{XDigit}{40}")
                && !text.matches("0x([0-9a-f]+|[0-9A-F]+)")
                && !toChecksumAddress(text).equals(text);
    }
}
