// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A byte string with value semantics and unsigned order. It shares its array, which must not be changed afterwards. */
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] array;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Bytes(byte[] array) {
        this.array = array;
    }

    public static Bytes of(String text) {
        return new Bytes(text.getBytes(UTF_8));
    }

    public static Bytes random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return new Bytes(bytes);
    }

    @JsonValue
    public byte[] array() {
        return array;
    }

    public int length() {
        return array.length;
    }

    public String hex() {
        return HexFormat.of().formatHex(array);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, other.array);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(array);
    }

    /** Decodes the bytes as UTF-8, replacing invalid sequences. */
    @Override
    public String toString() {
        return new String(array, UTF_8);
    }
}
