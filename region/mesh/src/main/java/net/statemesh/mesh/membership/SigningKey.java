// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * An Ed25519 key. A zone's control machines share one, to sign the membership and authenticate to members. The gateway
 * signs reports with another.
 */
public final class SigningKey {
    private final byte[] seed;

    private SigningKey(byte[] seed) {
        this.seed = seed;
    }

    public static SigningKey generate() {
        return parse(KeyText.random());
    }

    /** Reads the result of {@link #encoded}. */
    public static SigningKey parse(String encoded) {
        KeyText.check("the signing key", encoded.strip());
        return new SigningKey(KeyText.decode(encoded.strip()));
    }

    /** Returns the secret as one line of text. */
    public String encoded() {
        return KeyText.encode(seed);
    }

    public ZoneKey zoneKey() {
        byte[] point = new byte[Ed25519.PUBLIC_KEY_SIZE];
        Ed25519.generatePublicKey(seed, 0, point, 0);
        return new ZoneKey(KeyText.encode(point));
    }

    /** Returns the key in the form that TLS needs. */
    public PrivateKey privateKey() throws GeneralSecurityException {
        return KeyFactory.getInstance("Ed25519")
                .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
    }

    public byte[] sign(byte[] message) {
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(seed, 0, message, 0, message.length, signature, 0);
        return signature;
    }
}
