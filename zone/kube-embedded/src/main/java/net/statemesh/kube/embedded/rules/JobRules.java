// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates Jobs. */
final class JobRules extends SpecRules {
    private static final List<String> LABEL_PREFIXES = List.of("", "batch.kubernetes.io/");
    private static final String UID_LABEL = "batch.kubernetes.io/controller-uid";
    private static final int RETRIES = 6;

    /** These fields, node affinity and the template's metadata may change while a suspended Job has not started. */
    private static final List<String> PLACEMENT = List.of("nodeSelector", "tolerations", "schedulingGates");

    /** Generates a selector and labels from the Job's UID, unless {@code manualSelector} is set. */
    @Override
    public void prepareCreate(ObjectNode job) {
        super.prepareCreate(job);
        if (job.at("/spec/manualSelector").asBoolean(false)) {
            return;
        }
        ObjectNode labels = job.withObject("/spec/template/metadata/labels");
        generatedLabels(job).forEach((key, value) -> labels.putIfAbsent(key, job.textNode(value)));
        job.withObject("/spec/selector/matchLabels").putIfAbsent(UID_LABEL, job.textNode(Meta.uid(job)));
    }

    @Override
    public void fillIn(ObjectNode job) {
        ObjectNode spec = Json.child(job, "spec");
        Templates.fillIn(spec);
        if (!spec.has("completions") && !spec.has("parallelism")) {
            spec.put("completions", 1);
        }
        spec.putIfAbsent("parallelism", spec.numberNode(1));
        spec.putIfAbsent(
                "backoffLimit", spec.numberNode(spec.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : RETRIES));
        spec.putIfAbsent("completionMode", spec.textNode("NonIndexed"));
        spec.putIfAbsent("suspend", spec.booleanNode(false));
        spec.putIfAbsent("manualSelector", spec.booleanNode(false));
        spec.putIfAbsent(
                "podReplacementPolicy", spec.textNode(spec.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed"));
        JsonNode labels = Meta.labels(spec.path("template"));
        if (!labels.isEmpty()) {
            Meta.of(job).putIfAbsent("labels", labels.deepCopy());
        }
    }

    @Override
    void check(ObjectNode job, FieldChecks fields) {
        JsonNode spec = job.path("spec");
        JobSpecs.check(spec, "spec", fields);
        Templates.checkSelection(spec.path("selector"), spec.path("template"), "spec", fields);
        if (spec.path("manualSelector").asBoolean(false)) {
            return;
        }
        JsonNode labels = Meta.labels(spec.path("template"));
        generatedLabels(job).forEach((key, value) -> {
            if (!labels.path(key).asText("").equals(value)) {
                fields.add(Cause.invalidText(
                        "spec.template.metadata.labels[" + key + "]",
                        labels.path(key).asText(""),
                        "must be '" + value + "'"));
            }
        });
        JsonNode selected = spec.at("/selector/matchLabels");
        if (spec.path("selector").has("matchExpressions")
                || !selected.propertyStream()
                        .allMatch(each -> each.getValue()
                                .asText()
                                .equals(generatedLabels(job).get(each.getKey())))) {
            fields.add(Cause.invalid(
                    "spec.selector",
                    spec.path("selector").toString(),
                    "`selector` not auto-generated; leave it out, or set `manualSelector: true`"));
        }
    }

    @Override
    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {
        JsonNode is = next.path("spec");
        JsonNode was = before.path("spec");
        fields.immutable(
                is,
                was,
                "spec",
                "selector",
                "completionMode",
                "podFailurePolicy",
                "backoffLimitPerIndex",
                "managedBy",
                "successPolicy");
        if (!JobSpecs.isIndexed(is) || !is.path("completions").equals(is.path("parallelism"))) {
            fields.immutable(is, was, "spec", "completions");
        }
        boolean waits =
                was.path("suspend").asBoolean(false) && !before.path("status").has("startTime");
        if (!waits || !withoutPlacement(is).equals(withoutPlacement(was))) {
            fields.immutable(is, was, "spec", "template");
        }
    }

    private static JsonNode withoutPlacement(JsonNode spec) {
        ObjectNode pod = spec.at("/template/spec").deepCopy();
        Json.child(pod, "affinity").remove("nodeAffinity");
        return pod.remove(PLACEMENT);
    }

    private static Map<String, String> generatedLabels(ObjectNode job) {
        Map<String, String> labels = new TreeMap<>();
        for (String prefix : LABEL_PREFIXES) {
            labels.put(prefix + "controller-uid", Meta.uid(job));
            labels.put(prefix + "job-name", Meta.name(job));
        }
        return labels;
    }
}
