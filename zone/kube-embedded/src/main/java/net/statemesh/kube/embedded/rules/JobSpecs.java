// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.Cause;

/** Validates the job spec of a Job or CronJob. */
final class JobSpecs {
    private static final int MAX_INDEXED_PARALLELISM = 100_000;
    private static final int MAX_POLICY_RULES = 20;
    private static final Pattern INTERVAL = Pattern.compile("([0-9]{1,9})(?:-([0-9]{1,9}))?");

    private JobSpecs() {}

    static boolean isIndexed(JsonNode spec) {
        return spec.path("completionMode").asText("").equals("Indexed");
    }

    static void check(JsonNode spec, String at, FieldChecks fields) {
        fields.notNegative(
                spec,
                at,
                "parallelism",
                "completions",
                "activeDeadlineSeconds",
                "backoffLimit",
                "ttlSecondsAfterFinished",
                "backoffLimitPerIndex",
                "maxFailedIndexes");
        fields.oneOf(spec, at, "completionMode", "NonIndexed", "Indexed");
        Templates.check(spec.path("template"), at + ".template", fields);
        String restart = Json.text(spec, "template", "spec", "restartPolicy");
        if (restart.equals("Always")) {
            fields.add(Cause.required(at + ".template.spec.restartPolicy", "valid values: \"OnFailure\", \"Never\""));
        }
        if (spec.has("podFailurePolicy")) {
            if (restart.equals("OnFailure")) {
                fields.add(Cause.invalidText(
                        at + ".template.spec.restartPolicy",
                        restart,
                        "only \"Never\" is supported when podFailurePolicy is specified"));
            }
            fields.oneOf(spec, at, "podReplacementPolicy", "Failed");
            checkRules(
                    spec, at, "podFailurePolicy", fields, (rule, here) -> checkFailureRule(rule, here, spec, fields));
        } else {
            fields.oneOf(spec, at, "podReplacementPolicy", "Failed", "TerminatingOrFailed");
        }
        checkIndexes(spec, at, fields);
    }

    private static void checkIndexes(JsonNode spec, String at, FieldChecks fields) {
        if (!isIndexed(spec)) {
            Stream.of("backoffLimitPerIndex", "maxFailedIndexes", "successPolicy")
                    .filter(spec::has)
                    .forEach(field -> fields.add(Cause.invalid(
                            at + "." + field, spec.path(field).toString(), "requires indexed completion mode")));
            return;
        }
        if (!spec.has("completions") && spec.has("parallelism")) {
            fields.add(Cause.required(at + ".completions", "when completion mode is Indexed"));
        }
        if (spec.has("maxFailedIndexes") && !spec.has("backoffLimitPerIndex")) {
            fields.add(Cause.required(at + ".backoffLimitPerIndex", "when maxFailedIndexes is specified"));
        }
        long completions = spec.path("completions").asLong(1);
        fields.between(spec, at, "parallelism", 0, MAX_INDEXED_PARALLELISM);
        fields.between(spec, at, "maxFailedIndexes", 0, completions);
        if (spec.has("successPolicy") && fields.required(spec.path("successPolicy"), at + ".successPolicy", "rules")) {
            checkRules(
                    spec,
                    at,
                    "successPolicy",
                    fields,
                    (rule, here) -> checkSuccessRule(rule, here, completions, fields));
        }
    }

    private static void checkRules(
            JsonNode spec, String at, String policy, FieldChecks fields, BiConsumer<JsonNode, String> check) {
        int rules = spec.path(policy).path("rules").size();
        if (rules > MAX_POLICY_RULES) {
            fields.add(Cause.invalid(
                    at + "." + policy + ".rules",
                    Integer.toString(rules),
                    "must have at most " + MAX_POLICY_RULES + " items"));
        }
        fields.each(spec.path(policy), at + "." + policy, "rules", check);
    }

    private static void checkFailureRule(JsonNode rule, String at, JsonNode spec, FieldChecks fields) {
        fields.oneOf(rule, at, "action", "Count", "FailIndex", "FailJob", "Ignore");
        if (rule.path("action").asText().equals("FailIndex") && !spec.has("backoffLimitPerIndex")) {
            fields.add(Cause.invalidText(at + ".action", "FailIndex", "requires the backoffLimitPerIndex to be set"));
        }
        fields.exactlyOne(rule, at, List.of("onExitCodes", "onPodConditions"));
        fields.each(rule, at, "onPodConditions", (condition, here) -> {
            fields.add(
                    Names.qualifiedName(here + ".type", condition.path("type").asText("")));
            fields.oneOf(condition, here, "status", "False", "True", "Unknown");
        });
        if (rule.has("onExitCodes")) {
            checkExitCodes(rule.path("onExitCodes"), at + ".onExitCodes", spec.at("/template/spec"), fields);
        }
    }

    private static void checkExitCodes(JsonNode codes, String at, JsonNode pod, FieldChecks fields) {
        fields.oneOf(codes, at, "operator", "In", "NotIn");
        fields.required(codes, at, "values");
        fields.each(codes, at, "values", (code, here) -> {
            if (code.asInt() == 0 && codes.path("operator").asText().equals("In")) {
                fields.add(Cause.invalid(here, "0", "must not be 0 for the In operator"));
            }
        });
        fields.oneOf(
                codes,
                at,
                "containerName",
                PodDefaults.CONTAINER_LISTS.stream()
                        .flatMap(list -> pod.path(list).valueStream())
                        .map(container -> container.path("name").asText())
                        .toArray(String[]::new));
    }

    private static void checkSuccessRule(JsonNode rule, String at, long completions, FieldChecks fields) {
        if (rule.isEmpty()) {
            fields.add(Cause.required(at, "at least one of succeededCount or succeededIndexes must be specified"));
        }
        fields.between(rule, at, "succeededCount", 0, completions);
        String indexes = rule.path("succeededIndexes").asText("");
        if (!indexes.isEmpty() && !areIndexes(indexes, completions)) {
            fields.add(Cause.invalidText(
                    at + ".succeededIndexes",
                    indexes,
                    "must be increasing indexes below " + completions + ", like 1,3-5,7"));
        }
    }

    private static boolean areIndexes(String text, long completions) {
        long last = -1;
        for (String part : text.split(",", -1)) {
            Matcher interval = INTERVAL.matcher(part);
            if (!interval.matches()) {
                return false;
            }
            long from = Long.parseLong(interval.group(1));
            long to = interval.group(2) == null ? from : Long.parseLong(interval.group(2));
            if (from <= last || to < from) {
                return false;
            }
            last = to;
        }
        return last < completions;
    }
}
