// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Percent;

/** The signing key of one access key, day and region, and the strings that Signature Version 4 signs with it. */
final class SignatureV4 {
    static final String ALGORITHM = "AWS4-HMAC-SHA256";
    static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";

    private static final String HMAC = "HmacSHA256";
    private static final Pattern SPACES = Pattern.compile("[ \\t]+");

    private final String secret;
    private final String scope;
    private final byte[] key;

    /** The scope is {@code DAY/REGION/s3/aws4_request}. */
    SignatureV4(String secret, String scope) {
        this.secret = secret;
        this.scope = scope;
        byte[] derived = ("AWS4" + secret).getBytes(UTF_8);
        for (String step : scope.split("/", -1)) {
            derived = Hashes.hmac(HMAC, derived, step.getBytes(UTF_8));
        }
        this.key = derived;
    }

    boolean isFor(String otherSecret, String otherScope) {
        return secret.equals(otherSecret) && scope.equals(otherScope);
    }

    String sign(String text) {
        return HexFormat.of().formatHex(Hashes.hmac(HMAC, key, text.getBytes(UTF_8)));
    }

    /** The kind is empty for a request, {@code -PAYLOAD} for a chunk and {@code -TRAILER} for a trailer. */
    String sign(String kind, String time, String hashes) {
        return sign(ALGORITHM + kind + "\n" + time + "\n" + scope + "\n" + hashes);
    }

    /**
     * Most clients sign the canonical encoding of the path, and some sign the path as they send it. Both name the same
     * key.
     */
    boolean verifies(RequestHead request, String time, String signedHeaders, String payloadHash, String signature) {
        String rest = "\n" + canonicalQuery(request) + "\n" + canonicalHeaders(request, signedHeaders) + "\n"
                + signedHeaders + "\n" + payloadHash;
        return Stream.of(Percent.encodePath(request.path()), request.rawPath())
                .map(path -> Hashes.sha256Hex((request.method() + "\n" + path + rest).getBytes(ISO_8859_1)))
                .anyMatch(hash -> Hashes.isEqual(sign("", time, hash), signature));
    }

    private static String canonicalQuery(RequestHead request) {
        Map<String, String> sorted = new TreeMap<>();
        request.query().forEach((name, value) -> sorted.put(Percent.encode(name), Percent.encode(value)));
        sorted.remove("X-Amz-Signature");
        StringBuilder query = new StringBuilder();
        sorted.forEach((name, value) -> query.append(query.isEmpty() ? "" : "&")
                .append(name)
                .append('=')
                .append(value));
        return query.toString();
    }

    private static String canonicalHeaders(RequestHead request, String signedHeaders) {
        StringBuilder headers = new StringBuilder(256);
        for (String name : signedHeaders.split(";", -1)) {
            // A proxy handles Expect itself and removes it, and the header has only one possible value.
            String value = request.headers().getOrDefault(name, name.equals("expect") ? "100-continue" : "");
            headers.append(name)
                    .append(':')
                    .append(SPACES.matcher(value).replaceAll(" "))
                    .append('\n');
        }
        return headers.toString();
    }
}
