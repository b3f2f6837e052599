// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.math.BigInteger;
import java.util.concurrent.ThreadLocalRandom;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Converts quantities and bytes to and from JSON-RPC hex strings. Parsers throw IllegalArgumentException with a message
 * for the client.
 */
final class Hex {
    private Hex() {}

    static String number(long value) {
        return "0x" + Long.toUnsignedString(value, 16);
    }

    static String number(Word value) {
        return "0x" + value.toBigInteger().toString(16);
    }

    static String eightBytes(long value) {
        return "0x%016x".formatted(value);
    }

    /** Returns a random filter or subscription ID, so that clients do not guess each other's. */
    static String newId() {
        return number(ThreadLocalRandom.current().nextLong(1L << 60, Long.MAX_VALUE));
    }

    private static String digits(String text) {
        if (!text.startsWith("0x") && !text.startsWith("0X")) {
            throw new IllegalArgumentException("hex string without 0x prefix");
        }
        return text.substring(2);
    }

    static Word toNumber(String text) {
        String digits = digits(text);
        if (digits.isEmpty()) {
            throw new IllegalArgumentException("hex string \"0x\"");
        }
        if (digits.length() > 2 * Word.BYTES) {
            throw new IllegalArgumentException("hex number > 256 bits");
        }
        try {
            BigInteger value = new BigInteger(digits, 16);
            if (value.signum() < 0) {
                throw new IllegalArgumentException("invalid hex string: a number has no sign");
            }
            return Word.of(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid hex string '" + shortened(text) + "'", e);
        }
    }

    static long toLong(String text) {
        Word word = toNumber(text);
        if (!word.fitsLong()) {
            throw new IllegalArgumentException("hex number > 63 bits");
        }
        return word.w0();
    }

    static Bytes toBytes(String text) {
        String digits = digits(text);
        if (digits.length() % 2 != 0) {
            throw new IllegalArgumentException("hex string of odd length");
        }
        try {
            return Bytes.ofHex(digits);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid hex string '" + shortened(text) + "'", e);
        }
    }

    static Word toHash(String text) {
        Bytes bytes = toBytes(text);
        if (bytes.size() != Word.BYTES) {
            throw new IllegalArgumentException("hex string has length " + 2 * bytes.size() + ", want 64 for a hash");
        }
        return Word.read(bytes.shared(), 0);
    }

    static Address toAddress(String text) {
        Bytes bytes = toBytes(text);
        if (bytes.size() != Address.BYTES) {
            throw new IllegalArgumentException(
                    "hex string has length " + 2 * bytes.size() + ", want 40 for an address");
        }
        return Address.read(bytes.shared(), 0);
    }

    static String shortened(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "…";
    }
}
