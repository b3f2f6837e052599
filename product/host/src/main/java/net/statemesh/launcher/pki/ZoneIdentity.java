// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.pki;

import java.util.List;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;

/**
 * One identity that the zone CA issues.
 *
 * @param name of its files in pki/
 * @param addresses IP addresses that its server certificate is valid for
 */
public record ZoneIdentity(String name, Subject subject, Usage usage, List<String> dnsNames, List<String> addresses) {
    /** Whoever runs the zone. */
    public static final ZoneIdentity ADMIN =
            new ZoneIdentity("admin", new Subject("admin", "system:masters"), Usage.CLIENT, List.of(), List.of());

    public static ZoneIdentity client(String name, Subject subject) {
        return new ZoneIdentity(name, subject, Usage.CLIENT, List.of(), List.of());
    }

    /** Returns the identity of a client that also serves at this address. */
    public static ZoneIdentity peer(String name, Subject subject, String address) {
        return new ZoneIdentity(name, subject, Usage.CLIENT_AND_SERVER, List.of(), List.of(address));
    }
}
