// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Json;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;

/** The policy of a browser's upload form. The caller verifies its signature. */
public record FormPolicy(long minBytes, long maxBytes) {
    public static final FormPolicy UNRESTRICTED = new FormPolicy(0, Long.MAX_VALUE);

    private static final Set<String> EXEMPT_FIELDS = Set.of("policy", "x-amz-signature", "signature", "awsaccesskeyid");

    /**
     * Checks that the policy has not expired, that each condition holds, and that a condition covers each field except
     * the exempt and {@code x-ignore-*} ones. The field names are lowercase and include {@code bucket}. Returns the
     * allowed sizes.
     */
    public static FormPolicy check(String base64, Map<String, String> fields, long nowMillis) {
        JsonNode policy;
        try {
            policy = Json.MAPPER.readTree(Base64.getMimeDecoder().decode(base64));
        } catch (IOException | IllegalArgumentException e) {
            throw invalid("The policy is not JSON in Base64.");
        }
        if (!policy.path("expiration").isTextual() || !policy.path("conditions").isArray() || policy.size() != 2) {
            throw invalid("The policy must have exactly the fields expiration and conditions.");
        }
        if (Dates.parseIso("expiration", policy.path("expiration").asText()) < nowMillis) {
            throw denied("Policy expired.");
        }
        FormPolicy sizes = UNRESTRICTED;
        Set<String> covered = new HashSet<>(EXEMPT_FIELDS);
        for (JsonNode condition : policy.path("conditions")) {
            String operator = condition.path(0).asText().toLowerCase(Locale.ROOT);
            if (condition.isObject() && !condition.isEmpty()) {
                condition.forEachEntry((name, value) -> covered.add(require(fields, name, value.asText()::equals)));
            } else if (condition.size() == 3 && operator.equals("content-length-range")) {
                sizes = new FormPolicy(
                        Math.max(sizes.minBytes, size(condition.path(1))),
                        Math.min(sizes.maxBytes, size(condition.path(2))));
            } else if (condition.size() == 3
                    && condition.path(1).asText().startsWith("$")
                    && List.of("eq", "starts-with").contains(operator)) {
                String name = condition.path(1).asText().substring(1);
                String expected = condition.path(2).asText();
                covered.add(require(
                        fields,
                        name,
                        operator.equals("eq") ? expected::equals : value -> startsWith(name, value, expected)));
            } else {
                throw invalid("The condition " + condition + " is not supported.");
            }
        }
        for (String name : fields.keySet()) {
            if (!covered.contains(name) && !name.startsWith("x-ignore-")) {
                throw denied("No condition covers the field " + name + ".");
            }
        }
        return sizes;
    }

    /** Browsers use the last type in a list, so each one must match. */
    private static boolean startsWith(String name, String value, String prefix) {
        return name.equalsIgnoreCase("content-type")
                ? Arrays.stream(value.split(",", -1))
                        .allMatch(type -> type.strip().startsWith(prefix))
                : value.startsWith(prefix);
    }

    private static String require(Map<String, String> fields, String name, Predicate<String> test) {
        String field = name.toLowerCase(Locale.ROOT);
        if (!test.test(fields.getOrDefault(field, ""))) {
            throw denied("The field " + field + " does not meet its condition.");
        }
        return field;
    }

    private static long size(JsonNode bound) {
        return Numbers.parse("content-length-range", bound.asText(), 0, Long.MAX_VALUE);
    }

    private static S3Exception invalid(String message) {
        return S3Error.INVALID_POLICY_DOCUMENT.with(message);
    }

    private static S3Exception denied(String message) {
        return S3Error.ACCESS_DENIED.with("Invalid according to Policy: " + message);
    }
}
