// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.region;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.machine.DnsNames;

/** A project in a particular zone, written as {@code ZONE/PROJECT}. */
public record ZoneProject(String zone, String project) {
    private static final int DIGEST_CHARS = 13;

    public ZoneProject {
        if (!DnsNames.isLabel(zone) || !DnsNames.isLabel(project)) {
            throw new IllegalArgumentException("the names of a zone and a project must be DNS labels");
        }
    }

    /** Reads {@link #toString} or {@link #key}. */
    public static Optional<ZoneProject> parse(String text) {
        String[] parts = text.split("[/.]", -1);
        return parts.length == 2 && DnsNames.isLabel(parts[0]) && DnsNames.isLabel(parts[1])
                ? Optional.of(new ZoneProject(parts[0], parts[1]))
                : Optional.empty();
    }

    /** Returns the form that a key of a ConfigMap can have. */
    public String key() {
        return zone + "." + project;
    }

    /** Returns the first label of a regional host name. It follows from both projects, so a third one cannot claim it. */
    public String regionalLabel(String application, ZoneProject partner) {
        String owners = Stream.of(key(), partner.key()).sorted().collect(Collectors.joining(" "));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest((application + " " + owners).getBytes(StandardCharsets.UTF_8));
            String digits = new BigInteger(1, digest).toString(Character.MAX_RADIX);
            int kept = Math.min(application.length(), Hostnames.MAX_LABEL_LENGTH - 1 - DIGEST_CHARS);
            return application.substring(0, kept) + "-" + digits.substring(digits.length() - DIGEST_CHARS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return zone + "/" + project;
    }
}
