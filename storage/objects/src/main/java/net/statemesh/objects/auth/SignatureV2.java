// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Percent;

/** Signature Version 2, which boto3 still uses by default for presigned URLs and forms. */
final class SignatureV2 {
    /**
     * Includes every parameter that selects an operation here, so that a URL cannot be turned into another operation.
     * Only {@code list-type}, a listing's format, is unsigned.
     */
    private static final Set<String> SIGNED_PARAMETERS = Set.of(
            "accelerate",
            "acl",
            "analytics",
            "attributes",
            "cors",
            "delete",
            "encryption",
            "intelligent-tiering",
            "inventory",
            "legal-hold",
            "lifecycle",
            "location",
            "logging",
            "metrics",
            "notification",
            "object-lock",
            "ownershipControls",
            "partNumber",
            "policy",
            "policyStatus",
            "publicAccessBlock",
            "replication",
            "requestPayment",
            "retention",
            "tagging",
            "uploadId",
            "uploads",
            "versionId",
            "versioning",
            "versions",
            "website");

    private SignatureV2() {}

    static String sign(String secret, String text) {
        return Base64.getEncoder()
                .encodeToString(Hashes.hmac("HmacSHA1", secret.getBytes(UTF_8), text.getBytes(ISO_8859_1)));
    }

    static boolean verifiesUrl(RequestHead request, String secret, String expires, String signature) {
        StringBuilder text = new StringBuilder(request.method()).append('\n');
        for (String name : List.of("content-md5", "content-type")) {
            text.append(request.headers().getOrDefault(name, "")).append('\n');
        }
        text.append(expires).append('\n');
        request.headers().forEach((name, value) -> {
            if (name.startsWith("x-amz-")) {
                text.append(name).append(':').append(value).append('\n');
            }
        });
        text.append(request.isVirtualHosted() ? "/" + request.bucket() : "").append(request.rawPath());
        if (!request.bucket().isEmpty()
                && request.key().isEmpty()
                && !request.rawPath().endsWith("/")) {
            text.append('/');
        }
        String parameters = new TreeMap<>(request.query())
                .entrySet().stream()
                        .filter(each -> SIGNED_PARAMETERS.contains(each.getKey())
                                || each.getKey().startsWith("response-"))
                        .map(each -> each.getKey()
                                + (each.getValue().isEmpty() ? "" : "=" + Percent.asHeader(each.getValue())))
                        .collect(Collectors.joining("&"));
        return Hashes.isEqual(sign(secret, text + (parameters.isEmpty() ? "" : "?" + parameters)), signature);
    }
}
