// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates StatefulSets. */
final class StatefulSetRules extends WorkloadRules {
    private static final List<String> MUTABLE = List.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");

    private final ClaimRules claims = new ClaimRules();

    @Override
    public void fillIn(ObjectNode set) {
        super.fillIn(set);
        ObjectNode strategy = set.withObject("/spec/updateStrategy");
        if (!strategy.has("type")) {
            Json.child(strategy.put("type", ROLLING), "rollingUpdate").putIfAbsent("partition", set.numberNode(0));
        }
        for (JsonNode each : set.at("/spec/volumeClaimTemplates")) {
            if (each instanceof ObjectNode claim) {
                claims.fillIn(claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim"));
                claims.prepareCreate(claim);
            }
        }
    }

    @Override
    void check(ObjectNode set, FieldChecks fields) {
        JsonNode spec = set.path("spec");
        Templates.checkLongRunning(withClaimedVolumes(spec), spec.path("selector"), fields);
        fields.oneOf(spec, "spec", "podManagementPolicy", "OrderedReady", "Parallel");
        fields.notNegative(spec.path("ordinals"), "spec.ordinals", "start");
        for (String when : List.of("whenDeleted", "whenScaled")) {
            fields.oneOf(
                    spec.path("persistentVolumeClaimRetentionPolicy"),
                    "spec.persistentVolumeClaimRetentionPolicy",
                    when,
                    "Delete",
                    "Retain");
        }
        if (!spec.path("serviceName").asText("").isEmpty()) {
            fields.add(Names.label("spec.serviceName", spec.path("serviceName").asText()));
        }
        checkStrategy(spec.path("updateStrategy"), fields);
        fields.each(spec, "spec", "volumeClaimTemplates", (claim, at) -> checkClaim(claim, at, fields));
    }

    @Override
    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {
        ObjectNode is = next.path("spec").deepCopy();
        ObjectNode was = before.path("spec").deepCopy();
        if (!is.remove(MUTABLE).equals(was.remove(MUTABLE))) {
            fields.add(Cause.forbidden(
                    "spec",
                    "updates to statefulset spec for fields other than '" + String.join("', '", MUTABLE)
                            + "' are forbidden"));
        }
    }

    /** Returns a copy with a volume for each claim template, replacing any volume of the same name. */
    private static JsonNode withClaimedVolumes(JsonNode spec) {
        ObjectNode copy = spec.deepCopy();
        ArrayNode volumes = copy.withArray("/template/spec/volumes");
        for (JsonNode claim : spec.path("volumeClaimTemplates")) {
            String name = Meta.name(claim);
            volumes.removeIf(volume -> volume.path("name").asText().equals(name));
            if (!name.isEmpty()) {
                volumes.addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name);
            }
        }
        return copy;
    }

    private static void checkStrategy(JsonNode strategy, FieldChecks fields) {
        String at = "spec.updateStrategy.rollingUpdate";
        JsonNode rolling = strategy.path("rollingUpdate");
        fields.oneOf(strategy, "spec.updateStrategy", "type", "OnDelete", ROLLING);
        if (strategy.path("type").asText().equals("OnDelete") && rolling.isObject()) {
            fields.add(Cause.invalid(at, rolling.toString(), "only allowed for updateStrategy 'RollingUpdate'"));
        }
        fields.notNegative(rolling, at, "partition");
        if (fields.countOrPercent(rolling, at, "maxUnavailable", true) == 0) {
            fields.add(Cause.invalid(at + ".maxUnavailable", "0", "cannot be 0"));
        }
    }

    private void checkClaim(JsonNode claim, String at, FieldChecks fields) {
        if (fields.required(claim.path("metadata"), at + ".metadata", "name")) {
            List<Cause> found = new ArrayList<>();
            claims.validate((ObjectNode) claim, found);
            found.forEach(cause -> fields.add(new Cause(cause.reason(), cause.message(), at + "." + cause.field())));
        }
    }
}
