// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Checks the volumes of a pod. */
final class VolumeValidation {
    /** The required fields of each volume source. */
    private static final Map<String, List<String>> REQUIRED = Map.of(
            "secret", List.of("secretName"),
            "configMap", List.of("name"),
            "hostPath", List.of("path"),
            "persistentVolumeClaim", List.of("claimName"),
            "nfs", List.of("server", "path"),
            "csi", List.of("driver"),
            "image", List.of("reference"));

    private static final List<String> PROJECTIONS =
            List.of("clusterTrustBundle", "configMap", "downwardAPI", "secret", "serviceAccountToken");
    private static final long LEAST_TOKEN_SECONDS = 600;
    private static final long MOST_TOKEN_SECONDS = 1L << 32;

    private final FieldChecks fields;

    VolumeValidation(FieldChecks fields) {
        this.fields = fields;
    }

    /** Returns the source types that a volume sets. */
    static List<String> sources(JsonNode volume) {
        List<String> sources = new ArrayList<>();
        volume.fieldNames().forEachRemaining(sources::add);
        sources.remove("name");
        return sources;
    }

    /** Validates the volumes and returns their names. */
    Set<String> check(JsonNode spec, String at) {
        Set<String> names = new HashSet<>();
        fields.each(spec, at, "volumes", (volume, here) -> {
            fields.uniqueName(volume, here, names);
            source(volume, here);
        });
        return names;
    }

    private void source(JsonNode volume, String at) {
        List<String> sources = sources(volume);
        for (String extra : sources.subList(Math.min(1, sources.size()), sources.size())) {
            fields.add(Cause.forbidden(at + "." + extra, "may not specify more than 1 volume type"));
        }
        for (String kind : sources) {
            JsonNode source = volume.path(kind);
            String here = at + "." + kind;
            REQUIRED.getOrDefault(kind, List.of()).forEach(field -> fields.required(source, here, field));
            fields.mode(source, here, "defaultMode");
            files(source.path("items"), here + ".items", kind.equals("downwardAPI"));
            switch (kind) {
                case "emptyDir" -> amount(source.path("sizeLimit"), here + ".sizeLimit");
                case "hostPath" -> {
                    if (List.of(source.path("path").asText("").split("/", -1)).contains("..")) {
                        fields.add(Cause.invalidText(
                                here + ".path", source.path("path").asText(), "must not contain '..'"));
                    }
                }
                case "projected" -> fields.each(source, here, "sources", this::projection);
                default -> {}
            }
        }
    }

    private void projection(JsonNode source, String at) {
        fields.exactlyOne(source, at, PROJECTIONS);
        for (String kind : List.of("configMap", "secret")) {
            if (source.has(kind)) {
                fields.required(source.path(kind), at + "." + kind, "name");
            }
        }
        for (String kind : PROJECTIONS) {
            files(source.path(kind).path("items"), at + "." + kind + ".items", kind.equals("downwardAPI"));
        }
        JsonNode token = source.path("serviceAccountToken");
        if (token.isObject()) {
            fields.required(token, at + ".serviceAccountToken", "path");
            fields.between(
                    token, at + ".serviceAccountToken", "expirationSeconds", LEAST_TOKEN_SECONDS, MOST_TOKEN_SECONDS);
        }
    }

    /** Validates items that map keys or pod fields to files. */
    private void files(JsonNode items, String at, boolean ofPod) {
        for (int i = 0; i < items.size(); i++) {
            JsonNode item = items.get(i);
            String here = at + "[" + i + "]";
            if (ofPod) {
                fields.exactlyOne(item, here, List.of("fieldRef", "resourceFieldRef"));
            } else {
                fields.required(item, here, "key");
            }
            if (fields.required(item, here, "path")) {
                fields.pathBelow(item, here, "path");
            }
            fields.mode(item, here, "mode");
        }
    }

    private void amount(JsonNode quantity, String at) {
        if (!quantity.isMissingNode()
                && (!Quantity.isValid(quantity.asText())
                        || Quantity.milli(quantity.asText()).signum() < 0)) {
            fields.add(Cause.invalidText(at, quantity.asText(), "must be a quantity greater than or equal to 0"));
        }
    }
}
