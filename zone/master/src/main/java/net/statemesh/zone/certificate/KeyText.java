// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import net.statemesh.identity.CertificateAuthority;

/** Encodes an EC key pair as one line for a Secret. */
final class KeyText {
    private KeyText() {}

    static String fresh() {
        KeyPair keys = CertificateAuthority.generateKeys(new SecureRandom());
        Base64.Encoder base64 = Base64.getEncoder();
        return base64.encodeToString(keys.getPublic().getEncoded()) + " "
                + base64.encodeToString(keys.getPrivate().getEncoded());
    }

    static KeyPair read(String text) throws IOException {
        String[] both = text.split(" ", 2);
        try {
            KeyFactory factory = KeyFactory.getInstance("EC");
            return new KeyPair(
                    factory.generatePublic(
                            new X509EncodedKeySpec(Base64.getDecoder().decode(both[0]))),
                    factory.generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getDecoder().decode(both[both.length - 1]))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("a key in a Secret is damaged", e);
        }
    }
}
