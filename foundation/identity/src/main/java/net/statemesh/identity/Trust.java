// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import net.statemesh.machine.Tls;

/** The earlier name of {@link Tls#trust}. */
public final class Trust {
    private Trust() {}

    public static X509TrustManager in(List<X509Certificate> roots) {
        return Tls.trust(roots);
    }
}
