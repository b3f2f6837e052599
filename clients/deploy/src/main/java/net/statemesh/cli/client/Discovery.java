// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;

/**
 * Maps kinds to API paths through the Kubernetes discovery API. It queries each group version once. The cache never
 * expires, so an instance serves one command. It is not thread-safe.
 */
public final class Discovery {
    private static final Pattern API_VERSION = Pattern.compile("([a-z0-9][-a-z0-9.]*/)?[a-z0-9]+");
    private static final int MAX_GROUPS = 200;

    private final ApiClient api;
    private final Map<String, Map<String, Resource>> known = new HashMap<>();

    public record Resource(String apiVersion, String plural, boolean namespaced) {
        /** Returns the collection's path. Cluster-scoped kinds ignore the namespace. */
        public String collection(String namespace) {
            return root(apiVersion) + (namespaced ? "/namespaces/" + ApiPaths.encode(namespace) : "") + "/"
                    + ApiPaths.encode(plural);
        }
    }

    public Discovery(ApiClient api) {
        this.api = api;
    }

    public Optional<Resource> find(String apiVersion, String kind) {
        return Optional.ofNullable(resources(apiVersion).get(kind));
    }

    /** Returns the kinds of a group version, or none if the server does not serve it. */
    public Set<String> kinds(String apiVersion) {
        return resources(apiVersion).keySet();
    }

    /** Returns the preferred version of the first group that has the kind. */
    public Optional<String> preferredVersion(String kind) {
        Stream<String> groups = api.get("/apis")
                .path("groups")
                .valueStream()
                .map(group -> group.at("/preferredVersion/groupVersion").asText());
        return Stream.concat(Stream.of("v1"), groups.limit(MAX_GROUPS))
                .filter(version -> hasKind(version, kind))
                .findFirst();
    }

    /** Treats a server error as false, because an aggregated API may be unavailable. */
    private boolean hasKind(String apiVersion, String kind) {
        try {
            return kinds(apiVersion).contains(kind);
        } catch (StateMeshException e) {
            if (e.code().equals(ClientErrors.SERVER)) {
                return false;
            }
            throw e;
        }
    }

    private Map<String, Resource> resources(String apiVersion) {
        return API_VERSION.matcher(apiVersion).matches() ? known.computeIfAbsent(apiVersion, this::fetch) : Map.of();
    }

    private Map<String, Resource> fetch(String apiVersion) {
        Map<String, Resource> resources = new HashMap<>();
        for (JsonNode resource :
                api.findPath(root(apiVersion)).orElse(MissingNode.getInstance()).path("resources")) {
            String plural = resource.path("name").asText();
            if (!plural.contains("/")) {
                resources.put(
                        resource.path("kind").asText(),
                        new Resource(
                                apiVersion, plural, resource.path("namespaced").asBoolean()));
            }
        }
        return resources;
    }

    private static String root(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }
}
