// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.text.Nearest;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.cli.yaml.YamlTree;

/**
 * Reads Applications from a file. One unknown field or invalid value rejects the whole file. The spec is checked only
 * against its {@link Schema}; a deploy checks the other rules later.
 */
public final class Manifests {
    private static final Set<String> TOP = new TreeSet<>(Set.of("apiVersion", "kind", "metadata", "spec", "status"));
    private static final Set<String> METADATA = new TreeSet<>(Set.of(
            "name",
            "namespace",
            "labels",
            "annotations",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "managedFields",
            "finalizers",
            "ownerReferences",
            "selfLink"));
    private static final Set<String> METADATA_KEPT = Set.of("name", "namespace", "labels", "annotations");
    private static final String KIND = "Application";
    private static final int MAX_SHOWN = 20;
    private static final int MAX_BYTES = YamlTree.MAX_CHARS;

    private Manifests() {}

    /**
     * Reads Applications from a file, or from {@code in} if the file is {@code -}. It drops the status and server-set
     * metadata.
     */
    public static List<ObjectNode> applications(Path file, InputStream in) {
        return applications(text(file, in, MAX_BYTES), source(file));
    }

    public static String source(Path file) {
        return file.toString().equals("-") ? "standard input" : file.toString();
    }

    public static List<ObjectNode> applications(String text, String source) {
        List<ObjectNode> applications = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        Schema schema = Schema.ofApplications();
        for (YamlTree document : YamlTree.parse(text, source)) {
            for (String problem : problemsOf(document, schema)) {
                problems.add(problem);
            }
            if (document.value() instanceof ObjectNode object) {
                applications.add(applicable(object));
            }
        }
        if (!problems.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "'" + source + "' has " + problems.size() + (problems.size() == 1 ? " mistake." : " mistakes."),
                    problems.stream().limit(MAX_SHOWN).toList(),
                    List.of("kubectl explain applications.spec"));
        }
        if (applications.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "'" + source + "' has no Application in it.",
                    "start with: apiVersion: " + ApiGroup.API_VERSION + ", kind: Application");
        }
        return applications;
    }

    static List<String> problemsOf(YamlTree document, Schema schema) {
        List<Violation> found = new ArrayList<>();
        JsonNode value = document.value();
        if (!value.isObject()) {
            found.add(new Violation("", "a document", "an object with apiVersion, kind, metadata and spec"));
        } else if (isOfAnotherKind(value)) {
            word("apiVersion", value, ApiGroup.API_VERSION, found);
            word("kind", value, KIND, found);
        } else {
            unknownFields("", value, TOP, found);
            word("apiVersion", value, ApiGroup.API_VERSION, found);
            word("kind", value, KIND, found);
            unknownFields("metadata.", value.path("metadata"), METADATA, found);
            if (!value.at("/metadata/name").isTextual()) {
                found.add(new Violation(
                        "metadata.name", value.at("/metadata/name").asText(), "a name"));
            }
            found.addAll(schema.check(value.path("spec").isMissingNode() ? emptySpec() : value.path("spec")));
        }
        return found.stream()
                .map(violation -> "line " + document.lineOf(violation.field()) + ": " + violation.sentence())
                .toList();
    }

    /** Whether the document has another kind or group. Its other fields may be valid, so they are not checked. */
    private static boolean isOfAnotherKind(JsonNode value) {
        boolean otherKind =
                value.hasNonNull("kind") && !value.get("kind").asText().equals(KIND);
        boolean otherGroup = value.hasNonNull("apiVersion")
                && !value.get("apiVersion").asText().startsWith(ApiGroup.GROUP + "/");
        return otherKind || otherGroup;
    }

    private static JsonNode emptySpec() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static void unknownFields(String path, JsonNode value, Set<String> known, List<Violation> found) {
        for (var field : value.properties()) {
            if (!known.contains(field.getKey())) {
                String accepted = Nearest.to(field.getKey(), known)
                        .map(nearest -> "'" + nearest + "'")
                        .orElse("one of " + String.join(", ", known));
                found.add(new Violation(
                        path + field.getKey(),
                        field.getKey(),
                        accepted + " (there is no field '" + field.getKey() + "')"));
            }
        }
    }

    private static void word(String field, JsonNode value, String accepted, List<Violation> found) {
        if (!value.path(field).asText().equals(accepted)) {
            found.add(new Violation(field, value.path(field).asText(), "'" + accepted + "'"));
        }
    }

    static ObjectNode applicable(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        copy.remove("status");
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.retain(METADATA_KEPT);
        }
        dropNulls(copy);
        return copy;
    }

    /** Removes null fields, which mean absent here but which the API server may treat differently. */
    static void dropNulls(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().removeIf(field -> field.getValue().isNull());
        }
        node.forEach(Manifests::dropNulls);
    }

    /** Reads a file, or {@code in} if the file is {@code -}. */
    public static String text(Path file, InputStream in, int maxBytes) {
        String source = source(file);
        try {
            byte[] bytes = file.toString().equals("-") ? in.readNBytes(maxBytes + 1) : bounded(file, maxBytes);
            if (bytes.length > maxBytes) {
                throw new StateMeshException(
                        CliErrors.MANIFEST,
                        "'" + source + "' is larger than " + maxBytes + " bytes.",
                        "split it into several files");
            }
            return Encodings.text(bytes);
        } catch (CharConversionException e) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "'" + source + "' cannot be read as text: " + e.getMessage() + ".",
                    List.of(),
                    List.of(
                            "save it as UTF-8 in your editor",
                            "iconv -f WINDOWS-1252 -t UTF-8 " + file + " > new.yaml, if Windows wrote it"),
                    e);
        } catch (IOException e) {
            throw new StateMeshException(
                    CliErrors.LOCAL_FILE,
                    "'" + source + "' cannot be read.",
                    List.of(String.valueOf(e)),
                    List.of("check the path"),
                    e);
        }
    }

    private static byte[] bounded(Path file, int maxBytes) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            return content.readNBytes(maxBytes + 1);
        }
    }
}
