// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.math.ec.rfc7748.X25519;

/** A private X25519 key. No protocol transmits it, but backups can contain it. */
public final class WireGuardSecret {
    private static final String PROOF_ALGORITHM = "HmacSHA256";
    private static final String PROOF_CONTEXT = "statemesh mesh key possession 1\0";

    private final String encoded;
    private final WireGuardKey publicKey;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    private WireGuardSecret(String encoded) {
        KeyText.check("the private WireGuard key", encoded);
        this.encoded = encoded;
        byte[] point = new byte[KeyText.KEY_BYTES];
        X25519.generatePublicKey(KeyText.decode(encoded), 0, point, 0);
        publicKey = new WireGuardKey(KeyText.encode(point));
    }

    public static WireGuardSecret generate() {
        return new WireGuardSecret(KeyText.random());
    }

    @JsonValue
    public String encoded() {
        return encoded;
    }

    public WireGuardKey publicKey() {
        return publicKey;
    }

    /**
     * Returns a value that only the holders of this key and of {@code other} can compute.
     *
     * @throws GeneralSecurityException if {@code other} has a low order, so that anyone could compute it (RFC 7748,
     *     6.1)
     */
    public String proof(WireGuardKey other, String member) throws GeneralSecurityException {
        byte[] shared = new byte[KeyText.KEY_BYTES];
        if (!X25519.calculateAgreement(KeyText.decode(encoded), 0, KeyText.decode(other.base64()), 0, shared, 0)) {
            throw new GeneralSecurityException("the key " + other + " has a low order");
        }
        Mac mac = Mac.getInstance(PROOF_ALGORITHM);
        mac.init(new SecretKeySpec(shared, PROOF_ALGORITHM));
        return KeyText.encode(mac.doFinal((PROOF_CONTEXT + member).getBytes(StandardCharsets.UTF_8)));
    }
}
