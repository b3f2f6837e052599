// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.machine.Json;

/** The stores that a deploy creates beside its applications, with their price. There are none without billing. */
record NewStores(CostEstimate cost, List<StorePart> parts) {

    /** @param objects the Applications of the deploy, and the other objects that it creates */
    static NewStores of(Applications applications, CostEstimate cost, List<? extends JsonNode> objects) {
        if (cost.hourlyMicros(List.of()) == null) {
            return new NewStores(cost, List.of());
        }
        Set<String> declared =
                ofKind(objects, "FileSystem").map(NewStores::name).collect(Collectors.toSet());
        Stream<StorePart> mounted = ofKind(objects, "Application")
                .flatMap(application -> Statuses.spec(application).shared().stream()
                        .map(Mounts.Shared::name)
                        .filter(name -> !declared.contains(name) && !exists(applications, name, name(application))))
                .flatMap(name -> StorePart.ofFileSystem(name, FileSystemSpec.DEFAULT).stream());
        Stream<StorePart> created = objects.stream().flatMap(object -> StorePart.of(object).stream());
        Stream<StorePart> backups = ofKind(objects, "Application")
                .filter(application -> application
                        .at("/metadata/labels")
                        .path(Labels.VOLUME_BACKUPS)
                        .asBoolean())
                .map(_ -> StorePart.OBJECT_SERVER);
        return new NewStores(
                cost,
                StorePart.missing(
                        applications, Stream.of(created, mounted, backups).flatMap(parts -> parts)));
    }

    /** The parts in the form of Applications, to be added to those of the deploy. */
    Stream<JsonNode> asApplications() {
        return parts.stream().map(part -> Json.object().set("spec", Statuses.tree(part.spec())));
    }

    /** By description. */
    Map<String, Long> hourlyMicros() {
        Map<String, Long> prices = new LinkedHashMap<>();
        parts.forEach(part -> prices.put(part.description(), Objects.requireNonNull(cost.hourlyMicros(part.spec()))));
        return prices;
    }

    void show(DeployListener listener) {
        parts.forEach(part -> cost.line(part).ifPresent(listener::progress));
    }

    /** A deploy token cannot read file systems, and knows only those that its application has. */
    private static boolean exists(Applications applications, String fileSystem, String application) {
        String path = ApiPaths.fileSystems(applications.project()) + "/" + ApiPaths.encode(fileSystem);
        return ClientErrors.unlessForbidden(() -> applications.api().find(path).isPresent(), false)
                || applications.byName(application).stream()
                        .flatMap(live -> Statuses.spec(live).shared().stream())
                        .anyMatch(shared -> shared.name().equals(fileSystem));
    }

    private static Stream<? extends JsonNode> ofKind(List<? extends JsonNode> objects, String kind) {
        return objects.stream().filter(object -> object.path("kind").asText().equals(kind));
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
