// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

/** Turns off work that libraries do by default and that no process of a zone needs. An option on the command line takes precedence. */
public final class LibraryDefaults {
    private LibraryDefaults() {}

    public static void apply() {
        // Netty and the Kubernetes client pass each TLS key through a key store that has a constant password and is
        // never saved.
        setDefault("keystore.pkcs12.keyPbeIterationCount", "1");
        // Netty's allocator would load the flight recorder to declare its events.
        setDefault("io.netty.jfr.enabled", "false");
    }

    private static void setDefault(String name, String value) {
        System.getProperties().putIfAbsent(name, value);
    }
}
