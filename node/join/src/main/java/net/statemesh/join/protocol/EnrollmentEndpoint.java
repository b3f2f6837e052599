// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Sha256;

/**
 * An open zone's endpoint in the chain's registry: {@code enroll://IP:PORT,IP:PORT/FINGERPRINT,FINGERPRINT}.
 *
 * @param fingerprints the SHA-256 of each CA's public key; a zone has two CAs during a rotation
 */
public record EnrollmentEndpoint(List<URI> servers, List<String> fingerprints) {
    public static final String SCHEME = "enroll://";

    /** The registry's limit. */
    private static final int MAX_CHARS = 255;

    private static final int MAX_PORT = 65_535;
    private static final Pattern FORMAT =
            Pattern.compile(SCHEME + "([0-9a-fA-F.:,\\[\\]]+)/([0-9a-f]{64}(?:,[0-9a-f]{64})*)");

    public EnrollmentEndpoint {
        servers = List.copyOf(servers);
        fingerprints = List.copyOf(fingerprints);
    }

    /** Leaves out the servers that do not fit. An applicant learns of them from any other. */
    public static EnrollmentEndpoint of(List<URI> servers, List<X509Certificate> authorities) {
        EnrollmentEndpoint all = new EnrollmentEndpoint(
                servers,
                authorities.stream()
                        .map(EnrollmentEndpoint::fingerprint)
                        .sorted()
                        .toList());
        return all.toString().length() <= MAX_CHARS ? all : of(servers.subList(0, servers.size() - 1), authorities);
    }

    /** Returns the first valid one among the endpoints of a zone. A closed zone has none. */
    public static Optional<EnrollmentEndpoint> in(List<String> endpoints) {
        return endpoints.stream().flatMap(text -> parse(text).stream()).findFirst();
    }

    public boolean names(X509Certificate authority) {
        return fingerprints.contains(fingerprint(authority));
    }

    @Override
    public String toString() {
        return servers.stream().map(URI::getAuthority).collect(Collectors.joining(",", SCHEME, "/"))
                + String.join(",", fingerprints);
    }

    private static String fingerprint(X509Certificate authority) {
        return HexFormat.of().formatHex(Sha256.of(authority.getPublicKey().getEncoded()));
    }

    private static Optional<EnrollmentEndpoint> parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (text.length() > MAX_CHARS || !parts.matches()) {
            return Optional.empty();
        }
        try {
            List<URI> servers = Stream.of(parts.group(1).split(",", -1))
                    .map(server -> URI.create("https://" + server))
                    .toList();
            return servers.stream().allMatch(server -> server.getPort() > 0 && server.getPort() <= MAX_PORT)
                    ? Optional.of(new EnrollmentEndpoint(
                            servers, List.of(parts.group(2).split(",", -1))))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
