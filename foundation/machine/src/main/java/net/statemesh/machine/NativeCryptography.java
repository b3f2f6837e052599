// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.security.Provider;
import java.security.Security;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves SHA-256 and AES-GCM to the Amazon Corretto Crypto Provider when a process has much data to hash or to send
 * (ADR 56). The JDK uses the CPU's instructions for them only with the optimizing compiler, which most of our processes
 * turn off. If the provider is missing or fails its self-tests, the JDK's implementations stay in use.
 */
public final class NativeCryptography {
    /** The JDK processes less data than this in the time that the provider takes to load. */
    static final long MIN_BYTES = 8L << 20;

    /** The class is named by a string, because the portable CLI and the service images do not contain it. */
    private static final String PROVIDER = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

    private static boolean attempted;

    private NativeCryptography() {}

    /** Affects the digests and the TLS connections that this process creates afterwards. */
    public static void prepareFor(long sizeBytes) {
        if (sizeBytes >= MIN_BYTES) {
            install();
        }
    }

    private static synchronized void install() {
        if (attempted) {
            return;
        }
        attempted = true;
        try {
            Class<?> type = Class.forName(PROVIDER);
            Provider provider = (Provider) type.getField("INSTANCE").get(null);
            type.getMethod("assertHealthy").invoke(provider);
            Security.insertProviderAt(new BulkAlgorithms(provider), 1);
        } catch (ReflectiveOperationException | LinkageError e) {
            System.getLogger(NativeCryptography.class.getName())
                    .log(System.Logger.Level.DEBUG, "event=native-cryptography-unavailable", e);
        }
    }

    /** Offers only algorithms whose results are the same in every provider, and none that creates or parses keys. */
    private static final class BulkAlgorithms extends Provider {
        private static final Set<String> OFFERED = Set.of("messagedigest sha-256", "cipher aes/gcm/nopadding");

        private final Provider provider;

        BulkAlgorithms(Provider provider) {
            super("StateMeshBulkAlgorithms", provider.getVersionStr(), "SHA-256 and AES-GCM of " + provider.getName());
            this.provider = provider;
        }

        @Override
        public @Nullable Service getService(String type, String algorithm) {
            return OFFERED.contains((type + " " + algorithm).toLowerCase(Locale.ROOT))
                    ? provider.getService(type, algorithm)
                    : null;
        }
    }
}
