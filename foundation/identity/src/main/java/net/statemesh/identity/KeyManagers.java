// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.Collection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** Creates the key managers with which a TLS client or server presents its certificate. */
public final class KeyManagers {
    private static final char[] NO_PASSWORD = {};

    private KeyManagers() {}

    /** The chain begins with the certificate of the key. */
    public static KeyManager[] of(PrivateKey key, Collection<? extends Certificate> chain) {
        try {
            // The store stays in memory. PKCS #12 would spend a tenth of a second on encrypting the key with the empty
            // password.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, NO_PASSWORD);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime cannot use a key of type " + key.getAlgorithm(), e);
        }
    }
}
