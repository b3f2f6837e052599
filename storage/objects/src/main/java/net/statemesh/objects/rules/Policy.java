// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.Json;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import org.jspecify.annotations.Nullable;

/**
 * A bucket policy. Parsing refuses everything that evaluation would not enforce, so a stored policy means what it says.
 */
public final class Policy {
    public static final Policy NONE = new Policy(List.of());

    private static final int MAX_SIZE_BYTES = 20 << 10;
    private static final String ARN_PREFIX = "arn:aws:s3:::";
    private static final Pattern PRINCIPAL = Pattern.compile("(?:arn:aws:iam:::user/)?(\\*|[\\w.-]{3,128})");

    /** A matching Deny overrides every Allow. */
    public enum Decision {
        ALLOW,
        DENY,
        UNSTATED
    }

    /**
     * What a caller wants to do.
     *
     * @param accessKeyId Null for an anonymous caller.
     * @param resource {@code BUCKET} or {@code BUCKET/KEY}.
     */
    public record Request(
            @Nullable String accessKeyId,
            Action action,
            String resource,
            Function<ConditionKey, @Nullable String> values) {}

    private record Rule(
            boolean allows, boolean isForAnyone, Predicate<Action> actions, List<Predicate<Request>> tests) {}

    private final List<Rule> rules;

    private Policy(List<Rule> rules) {
        this.rules = rules;
    }

    public Decision decide(Request request) {
        Decision decision = Decision.UNSTATED;
        for (Rule rule : rules) {
            if (rule.actions.test(request.action) && rule.tests.stream().allMatch(test -> test.test(request))) {
                if (!rule.allows) {
                    return Decision.DENY;
                }
                decision = Decision.ALLOW;
            }
        }
        return decision;
    }

    /** Whether any statement allows the action to some principal. */
    public boolean mayAllow(Action action) {
        return rules.stream().anyMatch(rule -> rule.allows && rule.actions.test(action));
    }

    /**
     * Whether any statement allows something to anonymous callers. Conditions do not count, because any caller can meet
     * them.
     */
    public boolean isPublic() {
        return rules.stream().anyMatch(rule -> rule.allows && rule.isForAnyone);
    }

    /** Clients read a policy back as plain UTF-8, so one with a byte order mark or in UTF-16 is written again. */
    public static byte[] inUtf8(byte[] document) {
        return document.length > 1 && (document[0] <= 0 || document[1] == 0) ? Json.write(read(document)) : document;
    }

    private static JsonNode read(byte[] document) {
        if (document.length > MAX_SIZE_BYTES) {
            throw malformed(
                    "The policy has " + document.length + " bytes, but at most " + MAX_SIZE_BYTES + " are allowed.");
        }
        try {
            return Json.MAPPER.readTree(document);
        } catch (IOException e) {
            String place = e instanceof JsonProcessingException json && json.getLocation() != null
                    ? " at line " + json.getLocation().getLineNr() + ", column "
                            + json.getLocation().getColumnNr()
                    : "";
            throw malformed("The policy is not valid JSON or repeats a field" + place
                    + ". It must be in UTF-8, without comments or trailing commas.");
        }
    }

    public static Policy parse(byte[] document, String bucket) {
        JsonNode root = read(document);
        if (root.isMissingNode()) {
            throw malformed("The policy is empty. To remove a policy, use DeleteBucketPolicy.");
        }
        requireFields("The policy", root, "Version", "Id", "Statement");
        if (!List.of("2012-10-17", "2008-10-17").contains(root.path("Version").asText("2012-10-17"))) {
            throw malformed("Version is " + root.get("Version") + ", but must be 2012-10-17.");
        }
        return new Policy(each("Statement", root.path("Statement")).stream()
                .map(statement -> rule(statement, bucket))
                .toList());
    }

    private static Rule rule(JsonNode statement, String bucket) {
        requireFields(
                "A statement",
                statement,
                "Sid",
                "Effect",
                "Principal",
                "NotPrincipal",
                "Action",
                "NotAction",
                "Resource",
                "NotResource",
                "Condition");
        String effect = statement.path("Effect").asText();
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw malformed("Effect is '" + effect + "', but must be Allow or Deny.");
        }
        if (effect.equals("Allow") && statement.has("NotPrincipal")) {
            throw malformed("NotPrincipal is only allowed with the effect Deny.");
        }
        Predicate<Request> principals = element(statement, "Principal", Policy::principals);
        List<Predicate<Request>> tests =
                new ArrayList<>(List.of(principals, element(statement, "Resource", node -> resources(node, bucket))));
        if (statement.has("Condition")) {
            tests.addAll(Conditions.parse(statement.path("Condition")));
        }
        boolean isForAnyone = principals.test(new Request(null, Action.GET_OBJECT, bucket, _ -> null));
        return new Rule(effect.equals("Allow"), isForAnyone, element(statement, "Action", Policy::actions), tests);
    }

    private static <T> Predicate<T> element(JsonNode statement, String name, Function<JsonNode, Predicate<T>> parser) {
        if (statement.has(name) == statement.has("Not" + name)) {
            throw malformed("A statement needs either " + name + " or Not" + name + ".");
        }
        return statement.has(name)
                ? parser.apply(statement.path(name))
                : parser.apply(statement.path("Not" + name)).negate();
    }

    private static Predicate<Action> actions(JsonNode node) {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        for (String pattern : texts("Action", node)) {
            List<Action> matched = Arrays.stream(Action.values())
                    .filter(action -> Wildcard.matches(
                            pattern.toLowerCase(Locale.ROOT),
                            action.policyName().toLowerCase(Locale.ROOT)))
                    .toList();
            if (matched.isEmpty()) {
                throw malformed("The action '" + pattern + "' matches no action of this server.");
            }
            actions.addAll(matched);
        }
        return actions::contains;
    }

    private static Predicate<Request> principals(JsonNode node) {
        if (node.asText().equals("*")) {
            return request -> true;
        }
        requireFields("Principal", node, "AWS");
        Set<String> ids = new HashSet<>();
        for (String principal : texts("AWS", node.path("AWS"))) {
            Matcher id = PRINCIPAL.matcher(principal);
            if (!id.matches() || principal.endsWith("/*")) {
                throw malformed("The principal '" + principal + "' must be * or an access key ID.");
            }
            ids.add(id.group(1));
        }
        return request -> ids.contains("*") || ids.contains(request.accessKeyId);
    }

    private static Predicate<Request> resources(JsonNode node, String bucket) {
        List<String> patterns = new ArrayList<>();
        for (String resource : texts("Resource", node)) {
            String pattern = resource.startsWith(ARN_PREFIX)
                    ? resource.substring(ARN_PREFIX.length())
                    : resource.equals("*") ? "*" : "";
            if (!Wildcard.matches(pattern.split("/", 2)[0], bucket)) {
                throw malformed("The resource '" + resource + "' must be " + ARN_PREFIX + bucket
                        + ", or begin with that and a slash.");
            }
            patterns.add(pattern);
        }
        return request -> patterns.stream().anyMatch(pattern -> Wildcard.matches(pattern, request.resource));
    }

    static List<String> texts(String name, JsonNode node) {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : each(name, node)) {
            if (!value.isValueNode() || value.isNull()) {
                throw malformed(name + " contains " + value + ", but must have only plain values.");
            }
            if (value.asText().contains("${")) {
                throw S3Error.NOT_IMPLEMENTED.with(
                        name + " contains " + value + ", but policy variables are not implemented.");
            }
            texts.add(value.asText());
        }
        return texts;
    }

    private static List<JsonNode> each(String name, JsonNode node) {
        if (node.isMissingNode() || (node.isArray() && node.isEmpty())) {
            throw malformed(name + " is missing or empty.");
        }
        return node.isArray() ? node.valueStream().toList() : List.of(node);
    }

    private static void requireFields(String what, JsonNode node, String... known) {
        Optional<String> unknown = node.propertyStream()
                .map(Map.Entry::getKey)
                .filter(Predicate.not(Arrays.asList(known)::contains))
                .findFirst();
        if (!node.isObject() || unknown.isPresent()) {
            throw malformed(
                    what + unknown.map(" has the field '%s', but"::formatted).orElse("")
                            + " must be an object with no other fields than " + String.join(", ", known) + ".");
        }
    }

    static S3Exception malformed(String message) {
        return S3Error.MALFORMED_POLICY.with(message);
    }
}
