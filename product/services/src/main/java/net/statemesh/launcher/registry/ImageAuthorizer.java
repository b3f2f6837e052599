// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Json;

/** Authenticates callers and authorizes their scopes through the API server. Nothing is cached, so a revocation applies to the next token. */
final class ImageAuthorizer {
    private static final String NODE = "system:node:";
    private static final Pattern POD = Pattern.compile("([a-z0-9][a-z0-9-]*)/([a-z0-9][a-z0-9.-]*)");
    private static final List<String> CONTAINERS = List.of("containers", "initContainers", "ephemeralContainers");

    private final ApiClient api;
    private final String registry;

    /** @param registry host and port, as image names have them */
    ImageAuthorizer(ApiClient api, String registry) {
        this.api = api;
        this.registry = registry;
    }

    /**
     * Identifies the caller. A password takes precedence over a certificate, and a wrong one is never replaced by the certificate.
     *
     * @param certificate the subject of a client certificate that TLS has verified
     * @param password empty if the request has none
     */
    Optional<Caller> authenticate(Optional<Subject> certificate, String username, String password) {
        if (username.equals(ImageRepository.POD_USER)) {
            return certificate.flatMap(node -> pod(node, password));
        }
        if (!password.isEmpty()) {
            return tokenHolder(password);
        }
        return certificate.map(subject -> new Caller.User(
                subject.commonName(),
                Stream.concat(subject.organizations().stream(), Stream.of("system:authenticated"))
                        .toList()));
    }

    /** The part of a scope that the caller is allowed. Deletion is never granted: garbage collection removes images. */
    Scope authorize(Caller caller, Scope wanted) {
        if (wanted.type().equals(Scope.REPOSITORY)) {
            return wanted.only(action -> allows(caller, new ImageRepository(wanted.name()), action));
        }
        // The catalog names the repositories of all projects.
        boolean isCatalog = wanted.type().equals("registry") && wanted.name().equals("catalog");
        return wanted.only(action ->
                isCatalog && action.equals("*") && caller instanceof Caller.User user && review(user, "list", "", ""));
    }

    private boolean allows(Caller caller, ImageRepository repository, String action) {
        return switch (caller) {
            case Caller.Pod pod ->
                action.equals(Scope.PULL)
                        && pod.repositories().contains(repository.path())
                        && (repository.isOpenTo(pod.namespace())
                                || review(pod.serviceAccount(), ImageRepository.PULL, repository));
            case Caller.User user ->
                switch (action) {
                    case Scope.PULL -> repository.isShared() || review(user, ImageRepository.PULL, repository);
                    case Scope.PUSH -> review(user, ImageRepository.PUSH, repository);
                    default -> false;
                };
        };
    }

    private Optional<Caller> tokenHolder(String token) {
        ObjectNode review = object("authentication.k8s.io/v1", "TokenReview");
        review.putObject("spec").put("token", token);
        JsonNode status = api.create("/apis/authentication.k8s.io/v1/tokenreviews", review)
                .path("status");
        if (!status.path("authenticated").asBoolean()) {
            return Optional.empty();
        }
        return Optional.of(new Caller.User(
                status.at("/user/username").asText(),
                status.at("/user/groups").valueStream().map(JsonNode::asText).toList()));
    }

    private Optional<Caller> pod(Subject node, String namespaceAndName) {
        Matcher name = POD.matcher(namespaceAndName);
        if (!node.organizations().contains("system:nodes") || !name.matches()) {
            return Optional.empty();
        }
        return api.find(ApiPaths.pod(name.group(1), name.group(2)))
                .map(pod -> pod.path("spec"))
                .filter(spec ->
                        node.commonName().equals(NODE + spec.path("nodeName").asText()))
                .map(spec -> new Caller.Pod(
                        name.group(1), spec.path("serviceAccountName").asText("default"), repositories(spec)));
    }

    private Set<String> repositories(JsonNode podSpec) {
        return CONTAINERS.stream()
                .flatMap(list -> podSpec.path(list).valueStream())
                .map(container -> container.path("image").asText())
                .filter(image -> image.startsWith(registry + "/"))
                .map(image -> image.substring(registry.length() + 1).replaceFirst("[:@].*", ""))
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean review(Caller.User user, String verb, ImageRepository repository) {
        return review(user, verb, repository.project(), repository.name());
    }

    /** An empty namespace asks for the permission in the whole zone. */
    private boolean review(Caller.User user, String verb, String namespace, String name) {
        return review(user, verb, ApiGroup.GROUP, ImageRepository.RESOURCE, namespace, name);
    }

    boolean review(Caller.User user, String verb, String group, String resource, String namespace, String name) {
        ObjectNode review = object("authorization.k8s.io/v1", "SubjectAccessReview");
        ObjectNode spec = review.putObject("spec").put("user", user.name());
        user.groups().forEach(spec.putArray("groups")::add);
        spec.putObject("resourceAttributes")
                .put("group", group)
                .put("resource", resource)
                .put("verb", verb)
                .put("namespace", namespace)
                .put("name", name);
        return api.create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                .at("/status/allowed")
                .asBoolean();
    }

    private static ObjectNode object(String apiVersion, String kind) {
        return Json.object().put("apiVersion", apiVersion).put("kind", kind);
    }
}
