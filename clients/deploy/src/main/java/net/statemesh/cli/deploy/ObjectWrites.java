// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.Discovery;
import net.statemesh.cli.client.FirstWrite;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.ManifestSet;
import net.statemesh.cli.text.Nearest;

/**
 * Writes objects of any kind by server-side apply, after the zone has checked them all. An object that depends on
 * another new one is only partly checked, and a replacement is not checked. Checking normalizes the manifests in place.
 * It is not thread-safe.
 */
final class ObjectWrites {
    static final String UNCHECKED = "  (not checked in full: it depends on objects that do not exist yet)";

    private static final Set<ErrorCode> CONNECTION_ERRORS =
            Set.of(ClientErrors.UNREACHABLE, ClientErrors.TLS, ClientErrors.NOT_AUTHENTICATED);
    private static final int MIN_MASKED_CHARS = 3;

    private final ApiClient api;
    private final String project;
    private final Discovery discovery;

    ObjectWrites(Applications applications) {
        this.api = applications.api();
        this.project = applications.project();
        this.discovery = new Discovery(api);
    }

    /**
     * Validates the manifests with dry runs, and throws one error for all rejections.
     *
     * @param replaces whether the existing object must be deleted before the wanted one is applied
     */
    List<ObjectChange> check(List<Manifest> manifests, BiPredicate<JsonNode, Manifest> replaces) {
        Map<String, ObjectChange> writes = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (Manifest manifest : manifests) {
            try {
                ObjectChange write = check(manifest, replaces, writes.values());
                ObjectChange earlier = writes.putIfAbsent(write.path(), write);
                if (earlier != null && !earlier.manifest().object().equals(manifest.object())) {
                    problems.add(manifest.origin() + ": " + manifest + " is also at "
                            + earlier.manifest().origin() + ", in another form");
                }
            } catch (StateMeshException e) {
                if (CONNECTION_ERRORS.contains(e.code())) {
                    throw e;
                }
                StateMeshException masked = masked(e, manifest);
                if (e.code().equals(ClientErrors.FORBIDDEN) && problems.isEmpty()) {
                    throw masked;
                }
                problems.add(String.join(
                        "\n  ",
                        Stream.concat(Stream.of(masked.sentence()), masked.evidence().stream())
                                .toList()));
            }
        }
        ManifestSet.refuse(problems);
        return List.copyOf(writes.values());
    }

    /** @param onlyNew whether it is a conflict if an object that the check did not find exists by now */
    void write(ObjectChange write, boolean onlyNew) {
        try {
            if (onlyNew && write.change() == Plan.Kind.CREATED) {
                FirstWrite.create(api, write.collection(), write.manifest().object());
                return;
            }
            if (write.replaces()) {
                api.delete(write.path());
            }
            api.apply(write.path(), write.manifest().object(), false);
        } catch (StateMeshException e) {
            throw masked(e, write.manifest());
        }
    }

    private ObjectChange check(
            Manifest manifest, BiPredicate<JsonNode, Manifest> replaces, Collection<ObjectChange> earlier) {
        Optional<Discovery.Resource> served = discovery.find(manifest.apiVersion(), manifest.kind());
        Discovery.Resource resource =
                served.or(() -> defined(manifest, earlier)).orElseThrow(() -> unknown(manifest));
        String namespace = resource.namespaced() ? manifest.namespace(project) : "";
        if (!resource.namespaced()) {
            manifest.object().withObject("/metadata").remove("namespace");
        }
        nameProtocols(manifest);
        String collection = resource.collection(namespace);
        ObjectChange unchecked = new ObjectChange(manifest, collection, namespace, Plan.Kind.CREATED, false, false);
        if (served.isEmpty()) {
            return unchecked;
        }
        Optional<JsonNode> before = api.findPath(unchecked.path());
        if (before.filter(present -> replaces.test(present, manifest)).isPresent()) {
            return new ObjectChange(manifest, collection, namespace, Plan.Kind.UPDATED, true, true);
        }
        try {
            JsonNode after = api.apply(unchecked.path(), manifest.object(), true);
            Plan.Kind change = before.map(present ->
                            meaning(present).equals(meaning(after)) ? Plan.Kind.UNCHANGED : Plan.Kind.UPDATED)
                    .orElse(Plan.Kind.CREATED);
            return new ObjectChange(manifest, collection, namespace, change, false, true);
        } catch (StateMeshException e) {
            if (earlier.stream()
                    .noneMatch(other -> other.change() == Plan.Kind.CREATED && misses(e, other.manifest()))) {
                throw e;
            }
            if (resource.namespaced() && !namespace.equals(project)) {
                tryInProject(manifest, resource);
            }
            return new ObjectChange(
                    manifest,
                    collection,
                    namespace,
                    before.isEmpty() ? Plan.Kind.CREATED : Plan.Kind.UPDATED,
                    false,
                    false);
        }
    }

    /** Sets TCP explicitly, because server-side apply in Kubernetes 1.20 fails on a port without a protocol. */
    private static void nameProtocols(Manifest manifest) {
        if (!manifest.apiVersion().matches("((apps|batch)/)?v1.*")) {
            return;
        }
        JsonNode spec = manifest.object().path("spec");
        Stream<JsonNode> holders = manifest.kind().equals("Service")
                ? Stream.of(spec)
                : Stream.of("containers", "initContainers")
                        .flatMap(field -> spec.findValues(field).stream())
                        .flatMap(JsonNode::valueStream);
        holders.flatMap(holder -> holder.path("ports").valueStream())
                .filter(port -> port.isObject() && !port.has("protocol"))
                .forEach(port -> ((ObjectNode) port).put("protocol", "TCP"));
    }

    /** Validates an object in the project's namespace, because its own namespace does not exist yet. */
    private void tryInProject(Manifest manifest, Discovery.Resource resource) {
        String path = resource.collection(project) + "/" + ApiPaths.encode(manifest.name());
        ObjectNode moved = manifest.object().deepCopy();
        moved.withObject("/metadata").put("namespace", project);
        try {
            if (api.findPath(path).isEmpty()) {
                api.apply(path, moved, true);
            }
        } catch (StateMeshException e) {
            if (e.code().equals(ClientErrors.INVALID)) {
                throw e;
            }
        }
    }

    /** Whether a dry run failed because {@code other} does not exist yet. */
    private static boolean misses(StateMeshException refusal, Manifest other) {
        return refusal.sentence().equals("There is no project '" + other.name() + "'.")
                ? other.kind().matches("Namespace|Project")
                : refusal.sentence().contains("\"" + other.name() + "\" not found");
    }

    private static Optional<Discovery.Resource> defined(Manifest manifest, Collection<ObjectChange> earlier) {
        return earlier.stream()
                .filter(other -> other.manifest().kind().equals("CustomResourceDefinition"))
                .map(other -> other.manifest().object().path("spec"))
                .filter(spec -> spec.at("/names/kind").asText().equals(manifest.kind())
                        && spec.path("versions")
                                .valueStream()
                                .anyMatch(version -> manifest.apiVersion()
                                        .equals(spec.path("group").asText() + "/"
                                                + version.path("name").asText())))
                .map(spec -> new Discovery.Resource(
                        manifest.apiVersion(),
                        spec.at("/names/plural").asText(),
                        spec.path("scope").asText().equals("Namespaced")))
                .findFirst();
    }

    private StateMeshException unknown(Manifest manifest) {
        List<String> hints = discovery
                .preferredVersion(manifest.kind())
                .map(version -> List.of("this kind is served in " + version))
                .orElseGet(() -> Nearest.didYouMean(manifest.kind(), discovery.kinds(manifest.apiVersion())));
        return new StateMeshException(
                CliErrors.MANIFEST,
                "the zone has no kind " + manifest.kind() + " in " + manifest.apiVersion() + ".",
                hints,
                List.of());
    }

    private static JsonNode meaning(JsonNode object) {
        ObjectNode copy = object.deepCopy();
        copy.remove("status");
        copy.withObject("/metadata").remove(List.of("managedFields", "resourceVersion", "generation"));
        return copy;
    }

    /** Adds the origin to an error and masks Secret values, which servers quote when they have the wrong type. */
    private static StateMeshException masked(StateMeshException refusal, Manifest manifest) {
        List<String> values = Stream.of("data", "stringData")
                .filter(field -> manifest.kind().equals("Secret"))
                .flatMap(field -> manifest.object().path(field).valueStream())
                .map(JsonNode::asText)
                .filter(value -> value.length() >= MIN_MASKED_CHARS)
                .toList();
        UnaryOperator<String> mask =
                text -> values.stream().reduce(text, (masked, value) -> masked.replace(value, "…"));
        return new StateMeshException(
                refusal.code(),
                manifest.origin() + ": " + manifest + ": " + mask.apply(refusal.sentence()),
                refusal.evidence().stream().map(mask).toList(),
                refusal.next());
    }
}
