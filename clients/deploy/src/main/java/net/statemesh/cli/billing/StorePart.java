// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.price.ServiceSizes;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Something that a project pays for because it has a store. {@link CostEstimate} prices the spec.
 *
 * @param name of its Application, or of its claim if it is only a volume
 * @param description for the customer, such as "file system uploads"
 * @param spec only what has a price
 */
public record StorePart(String name, String description, ApplicationSpec spec) {
    /** All buckets of a project share it, including those of backups and file systems. */
    public static final StorePart OBJECT_SERVER = service(
            ObjectServerNames.NAME,
            "object server, whose volume grows with the data",
            ServiceSizes.OBJECT_SERVER,
            Quantities.ofBytes(ServiceSizes.OBJECT_VOLUME_BYTES));

    public static List<StorePart> ofDatabase(String name, DatabaseSpec spec) {
        StorePart server = service(
                DatabaseNames.server(name),
                "database " + name,
                ComputeResources.exactly(spec.cpu(), spec.memory()),
                spec.size());
        return spec.backups().enabled() && spec.backups().bucket() == null
                ? List.of(server, OBJECT_SERVER)
                : List.of(server);
    }

    public static List<StorePart> ofFileSystem(String name, FileSystemSpec spec) {
        if (spec.showsExistingObjects()) {
            return List.of();
        }
        StorePart metadata = service(
                FileSystemNames.service(name),
                "file system " + name,
                ServiceSizes.METADATA_SERVICE,
                spec.metadataSizeOrDefault());
        return spec.bucket() == null ? List.of(metadata, OBJECT_SERVER) : List.of(metadata);
    }

    /** The parts of a Database, Bucket, FileSystem or PersistentVolumeClaim, or of the backups of an Application. */
    public static List<StorePart> of(JsonNode object) {
        String name = object.at("/metadata/name").asText();
        JsonNode spec = object.path("spec").isObject() ? object.path("spec") : Json.object();
        return switch (object.path("kind").asText()) {
            case "Database" -> ofDatabase(name, Json.tolerant().convertValue(spec, DatabaseSpec.class));
            case "Application" ->
                object.at("/metadata/labels").has(Labels.VOLUME_BACKUPS) ? List.of(OBJECT_SERVER) : List.of();
            case "Bucket" -> List.of(OBJECT_SERVER);
            case "FileSystem" -> ofFileSystem(name, Json.tolerant().convertValue(spec, FileSystemSpec.class));
            case "PersistentVolumeClaim" -> ofClaim(name, spec);
            default -> List.of();
        };
    }

    /** Leaves out repeated parts, and those whose Application exists. One that the caller may not read is kept. */
    public static List<StorePart> missing(Applications applications, Stream<StorePart> parts) {
        Set<String> seen = new HashSet<>();
        return parts.filter(part -> seen.add(part.description()))
                .filter(part -> part.spec().stopped()
                        || ClientErrors.unlessForbidden(
                                () -> applications.byName(part.name()).isEmpty(), true))
                .toList();
    }

    private static List<StorePart> ofClaim(String name, JsonNode spec) {
        if (FileSystemNames.serves(
                spec.path("accessModes").valueStream().map(JsonNode::asText).toList())) {
            return ofFileSystem(FileSystemNames.ofClaim(name), FileSystemSpec.DEFAULT);
        }
        Quantity size = new Quantity(spec.at("/resources/requests/storage").asText("0"));
        return List.of(new StorePart(
                name, "volume " + name, withVolume(null, size).stopped(true).build()));
    }

    private static StorePart service(String name, String description, ComputeResources resources, Quantity size) {
        return new StorePart(name, description, withVolume(resources, size).build());
    }

    private static ApplicationSpecBuilder withVolume(@Nullable ComputeResources resources, Quantity size) {
        return ApplicationSpec.of(ContainerSpec.of("server", "server").withResources(resources))
                .volumes(List.of(new Mounts.Volume("data", "/data", size, null, false)));
    }
}
