// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.schema.BuiltinTypes;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.machine.Sha256;

/** Builds OpenAPI documents on demand: v3 per group version, and v2 for the whole API. */
public final class OpenApi {
    private static final String V3 = "#/components/schemas/";
    private static final String V2 = "#/definitions/";

    private final ResourceRegistry registry;
    private List<ResourceType> indexed = List.of();
    private ObjectNode index = Json.object();

    public OpenApi(ResourceRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns {@code /openapi/v3}, which lists each document with a content hash. It is cached, because every kubectl
     * apply requests it and it requires building all documents.
     */
    public synchronized ObjectNode index() {
        List<ResourceType> types = registry.all();
        if (!types.equals(indexed)) {
            index = Json.object();
            ObjectNode paths = index.putObject("paths");
            for (String path : groupVersions()) {
                paths.putObject(path).put("serverRelativeURL", "/openapi/v3/" + path + "?hash=" + hash(document(path)));
            }
            indexed = types;
        }
        return index.deepCopy();
    }

    /** Returns the v3 document for a path such as {@code api/v1} or {@code apis/GROUP/VERSION}. */
    public ObjectNode document(String path) {
        List<ResourceType> types =
                registry.all().stream().filter(type -> path(type).equals(path)).toList();
        if (types.isEmpty()) {
            throw ApiException.noSuchPath();
        }
        ObjectNode document = head(Json.object().put("openapi", "3.0.0"));
        ObjectNode paths = document.putObject("paths");
        types.forEach(type -> ResourcePaths.add(paths, type, true));
        schemas(types, V3).forEach(document.putObject("components").putObject("schemas")::set);
        return document;
    }

    /** Returns {@code /openapi/v2}. */
    public ObjectNode everything() {
        ObjectNode document = head(Json.object().put("swagger", "2.0"));
        ObjectNode paths = document.putObject("paths");
        registry.all().forEach(type -> ResourcePaths.add(paths, type, false));
        schemas(registry.all(), V2).forEach(document.putObject("definitions")::set);
        return document;
    }

    private Set<String> groupVersions() {
        Set<String> paths = new LinkedHashSet<>();
        registry.all().forEach(type -> paths.add(path(type)));
        return paths;
    }

    private static String path(ResourceType type) {
        return type.group().isEmpty() ? "api/" + type.version() : "apis/" + type.apiVersion();
    }

    private static ObjectNode head(ObjectNode document) {
        document.putObject("info").put("title", "Kubernetes").put("version", "v1.32.0");
        return document;
    }

    /** Schemas of the types and of everything they refer to. */
    private Map<String, JsonNode> schemas(List<ResourceType> types, String prefix) {
        Map<String, JsonNode> schemas = new TreeMap<>();
        List<String> wanted = new ArrayList<>();
        for (ResourceType type : types) {
            ObjectNode source = type.schema().source().deepCopy();
            ObjectNode schema = type.isCustom() && prefix.equals(V2) ? Swagger.kind(source) : source;
            schema.putArray("x-kubernetes-group-version-kind")
                    .addObject()
                    .put("group", type.group())
                    .put("kind", type.kind())
                    .put("version", type.version());
            put(schemas, name(type), schema, prefix, wanted);
        }
        while (!wanted.isEmpty()) {
            String name = wanted.removeLast();
            if (!schemas.containsKey("io.k8s." + name)) {
                put(
                        schemas,
                        "io.k8s." + name,
                        registry.types().definitions().path(name).deepCopy(),
                        prefix,
                        wanted);
            }
        }
        return schemas;
    }

    private static void put(
            Map<String, JsonNode> schemas, String name, JsonNode schema, String prefix, List<String> wanted) {
        schemas.put(name, schema);
        if (schema instanceof ObjectNode definition) {
            definition.remove(List.of(BuiltinTypes.OMITTED_IF_EMPTY, BuiltinTypes.ALWAYS_WRITTEN));
        }
        rewrite(schema, prefix, wanted);
    }

    /**
     * Rewrites references to point into this document. OpenAPI 3 requires a reference with siblings to be wrapped in
     * allOf.
     */
    private static void rewrite(JsonNode schema, String prefix, List<String> wanted) {
        for (JsonNode child : schema) {
            rewrite(child, prefix, wanted);
        }
        if (schema instanceof ObjectNode object && object.path("$ref").isTextual()) {
            String target = object.get("$ref").asText();
            wanted.add(target);
            String link = prefix + "io.k8s." + target;
            if (object.size() == 1 || prefix.equals(V2)) {
                object.put("$ref", link);
            } else {
                object.remove("$ref");
                object.putArray("allOf").addObject().put("$ref", link);
            }
        }
    }

    /**
     * Returns a type's schema name: the upstream name for a built-in kind, or one from the reversed group for a custom
     * kind.
     */
    private String name(ResourceType type) {
        if (!type.isCustom()) {
            return "io.k8s." + registry.types().nameOf(type.group(), type.version(), type.kind());
        }
        List<String> parts = List.of(type.group().split("\\.", -1)).reversed();
        return String.join(".", parts) + "." + type.version() + "." + type.kind();
    }

    private static String hash(ObjectNode document) {
        return HexFormat.of().withUpperCase().formatHex(Sha256.of(Json.bytes(document)));
    }
}
