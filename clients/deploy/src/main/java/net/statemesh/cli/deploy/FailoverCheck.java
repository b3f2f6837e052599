// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ChangeErrors;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.region.FailoverProject;
import net.statemesh.api.region.RegionNames;
import net.statemesh.cli.application.Statuses;

/**
 * Keeps an application with failover from using storage that belongs to one zone. Its host name leads to two zones, so
 * its writes would be split between two sets of data.
 */
public final class FailoverCheck {
    /** The last edit of a deploy that asks for failover. */
    public static final SpecEdit REQUESTED = (spec, _) -> {
        refuse(storage(spec));
        return spec;
    };

    private FailoverCheck() {}

    /** Refuses a change that brings failover and such storage together. An application that has both stays deployable. */
    static void require(Optional<JsonNode> before, JsonNode manifest) {
        Optional<JsonNode> paired = before.filter(FailoverCheck::hasPartner);
        if (paired.isPresent() || hasPartner(manifest)) {
            List<String> present =
                    paired.map(Statuses::spec).map(FailoverCheck::storage).orElse(List.of());
            refuse(storage(Statuses.spec(manifest)).stream()
                    .filter(store -> !present.contains(store))
                    .toList());
        }
    }

    private static boolean hasPartner(JsonNode application) {
        return FailoverProject.parse(application
                        .at("/metadata/annotations")
                        .path(RegionNames.FAILOVER)
                        .asText())
                .isPresent();
    }

    private static List<String> storage(ApplicationSpec spec) {
        return Stream.of(
                        spec.volumes().stream().map(volume -> "the volume at " + volume.path()),
                        spec.shared().stream().map(shared -> "the file system '" + shared.name() + "'"),
                        DatabaseSecret.usedBy(spec).stream().map(name -> "the database '" + name + "'"),
                        Stream.of("a bucket of the zone").filter(_ -> BucketSecret.isUsedBy(spec)))
                .flatMap(stores -> stores)
                .toList();
    }

    private static void refuse(List<String> storage) {
        if (!storage.isEmpty()) {
            throw new StateMeshException(
                    ChangeErrors.SPLITS_DATA,
                    "An application with failover cannot use storage that belongs to one zone, because each zone would"
                            + " have different data.",
                    storage.stream().map(store -> "it would use " + store).toList(),
                    List.of(
                            "deploy it without failover; if it has failover, end that first with --no-failover",
                            "keep the data in one store that both zones reach, and pass its address as a variable"));
        }
    }
}
