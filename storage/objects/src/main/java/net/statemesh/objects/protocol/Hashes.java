// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's hash functions, without checked exceptions. */
public final class Hashes {
    /** It is only cloned, which is faster than a search of the security providers. */
    private static final MessageDigest SHA_256 = digest("SHA-256");

    private Hashes() {}

    public static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has " + algorithm + ".", e);
        }
    }

    public static String sha256Hex(byte[] data) {
        try {
            return HexFormat.of().formatHex(((MessageDigest) SHA_256.clone()).digest(data));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("The JDK's SHA-256 can be cloned.", e);
        }
    }

    public static byte[] hmac(String algorithm, byte[] key, byte[] data) {
        return mac(algorithm, key).doFinal(data);
    }

    /** Returns an HMAC function that prepares its key only once. Several threads can call it. */
    public static UnaryOperator<byte[]> hmac(String algorithm, byte[] key) {
        Mac prepared = mac(algorithm, key);
        // The first update hashes the key's block, so the clones do not repeat that.
        prepared.update(new byte[0]);
        return data -> {
            try {
                return ((Mac) prepared.clone()).doFinal(data);
            } catch (CloneNotSupportedException e) {
                throw new IllegalStateException("The JDK's " + algorithm + " can be cloned.", e);
            }
        };
    }

    private static Mac mac(String algorithm, byte[] key) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + algorithm + ".", e);
        }
    }

    /** Compares in a time that does not depend on the content. */
    public static boolean isEqual(String expected, String actual) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), actual.getBytes(UTF_8));
    }
}
