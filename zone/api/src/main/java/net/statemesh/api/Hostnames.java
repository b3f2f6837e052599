// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Sha256;

/** Builds and checks generated host names: {@code <app>-<id>.<zone>.<domain>}, with RFC 1123 labels. */
public final class Hostnames {
    /** Characters in an application's id. */
    public static final int ID_LENGTH = 5;
    /** Longest label (RFC 1035, 2.3.4). */
    public static final int MAX_LABEL_LENGTH = 63;
    /** Longest name, allowing for the length bytes (RFC 1035, 2.3.4). */
    public static final int MAX_NAME_LENGTH = DnsNames.MAX_NAME_LENGTH;
    /** Longest application name, since the name, a dash and the ID share one label. */
    public static final int MAX_APPLICATION_NAME_LENGTH = MAX_LABEL_LENGTH - 1 - ID_LENGTH;

    private static final int DIGEST_BYTES = 8;

    private Hostnames() {}

    /**
     * The generated name of an application.
     *
     * @param id {@value #ID_LENGTH} characters, {@code status.id}
     */
    public static String generated(String application, String id, ZoneSettings zone) {
        String label = application + "-" + id;
        if (!isDnsLabel(label)) {
            throw new IllegalArgumentException("'" + label + "' is not a DNS label: a name has at most "
                    + MAX_APPLICATION_NAME_LENGTH + " of a-z, 0-9 and -");
        }
        return label + "." + suffix(zone);
    }

    /** Returns {@code <zone>.<domain>}, the parent of all generated names. */
    public static String suffix(ZoneSettings zone) {
        return zone.name() + "." + zone.domain();
    }

    /** Whether a name is strictly below the zone's suffix. It does not check the name's syntax. */
    public static boolean isInZone(String host, ZoneSettings zone) {
        return host.endsWith("." + suffix(zone));
    }

    /** Returns the name if it fits, or else a prefix of it with a digest of the whole. */
    public static String shortened(String name, int maxLength) {
        if (name.length() <= maxLength) {
            return name;
        }
        String end = "-" + HexFormat.of().formatHex(digest(name), 0, DIGEST_BYTES);
        return name.substring(0, maxLength - end.length()).replaceAll("[-.]+$", "") + end;
    }

    /** Returns the SHA-256 digest from which a stable name is derived. */
    public static byte[] digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    public static boolean isDnsLabel(String label) {
        return DnsNames.isLabel(label);
    }

    public static boolean isDnsName(String name) {
        return DnsNames.isName(name);
    }
}
