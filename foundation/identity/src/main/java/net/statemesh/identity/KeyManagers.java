// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.Collection;
import javax.net.ssl.KeyManager;
import net.statemesh.machine.Tls;

/** @deprecated Use {@link Tls#keys}. */
@Deprecated
public final class KeyManagers {
    private KeyManagers() {}

    public static KeyManager[] of(PrivateKey key, Collection<? extends Certificate> chain) {
        return new KeyManager[] {Tls.keys(key, chain)};
    }
}
