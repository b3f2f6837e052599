// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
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
    private final UnaryOperator<byte[]> hmac;

    /** The scope is {@code DAY/REGION/s3/aws4_request}. */
    SignatureV4(String secret, String scope) {
        this.secret = secret;
        this.scope = scope;
        byte[] derived = ("AWS4" + secret).getBytes(UTF_8);
        for (String step : scope.split("/", -1)) {
            derived = Hashes.hmac(HMAC, derived, step.getBytes(UTF_8));
        }
        this.hmac = Hashes.hmac(HMAC, derived);
    }

    boolean hasScope(String otherScope) {
        return scope.equals(otherScope);
    }

    boolean isFor(String otherSecret, String otherScope) {
        return secret.equals(otherSecret) && scope.equals(otherScope);
    }

    String sign(String text) {
        return HexFormat.of().formatHex(hmac.apply(text.getBytes(UTF_8)));
    }

    /** The kind is empty for a request, {@code -PAYLOAD} for a chunk and {@code -TRAILER} for a trailer. */
    String sign(String kind, String time, String hashes) {
        return sign(ALGORITHM + kind + "\n" + time + "\n" + scope + "\n" + hashes);
    }

    /**
     * Most clients sign the canonical encoding of the path, and some sign the path as they send it. Both name the same
     * key.
     */
    boolean verifies(
            RequestHead request, String time, List<String> signedHeaders, String payloadHash, String signature) {
        String rest = "\n" + canonicalQuery(request) + "\n" + canonicalHeaders(request, signedHeaders) + "\n"
                + String.join(";", signedHeaders) + "\n" + payloadHash;
        return matches(request.method() + "\n" + Percent.encodePath(request.path()) + rest, time, signature)
                || matches(request.method() + "\n" + request.rawPath() + rest, time, signature);
    }

    private boolean matches(String canonicalRequest, String time, String signature) {
        return Hashes.isEqual(sign("", time, Hashes.sha256Hex(canonicalRequest.getBytes(ISO_8859_1))), signature);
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

    private static String canonicalHeaders(RequestHead request, List<String> signedHeaders) {
        StringBuilder headers = new StringBuilder(256);
        for (String name : signedHeaders) {
            // A proxy handles Expect itself and removes it, and the header has only one possible value.
            String value = request.headers().getOrDefault(name, name.equals("expect") ? "100-continue" : "");
            boolean hasSpaces = value.indexOf(' ') >= 0 || value.indexOf('\t') >= 0;
            headers.append(name)
                    .append(':')
                    .append(hasSpaces ? SPACES.matcher(value).replaceAll(" ") : value)
                    .append('\n');
        }
        return headers.toString();
    }
}
