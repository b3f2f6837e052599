// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.Quantities;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Sizes;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code projects usage}. */
@Command(mixinStandardHelpOptions = true)
public final class ShowUsage implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final ProjectOption projectOption = new ProjectOption();

    public ShowUsage(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        String project = projectOption.name(session);
        try (ApiClient api = session.api()) {
            ProjectLookup.require(api, project);
            JsonNode quota = api.get(ApiPaths.project(project)).at("/spec/quota");
            List<JsonNode> rows = new ArrayList<>();
            for (DiskQuota disk : DiskQuota.values()) {
                ObjectNode row = Json.object()
                        .put("name", disk.field())
                        .put("limit", quota.path(disk.field()).asText(DiskQuota.UNLIMITED));
                if (disk == DiskQuota.STORAGE) {
                    row.put("usedBytes", storageBytes(api, project));
                } else if (disk == DiskQuota.IMAGES && hasOwnRegistry(api)) {
                    try (ApiClient service = new ZoneRegistry(api).openService()) {
                        row.set("usedBytes", images(service, project).path("usedBytes"));
                    }
                }
                rows.add(row);
            }
            new Listing<JsonNode>(
                            List.of(
                                    Column.of("QUOTA", row -> row.path("name").asText()),
                                    Column.of(
                                            "USED",
                                            row -> row.has("usedBytes")
                                                    ? Sizes.binary(row.path("usedBytes")
                                                            .asLong())
                                                    : "-"),
                                    Column.of("LIMIT", row -> row.path("limit").asText())),
                            row -> row.path("name").asText(),
                            row -> row)
                    .print(rows, output.format(), session.console(), "");
        }
        return 0;
    }

    /** The caller's credentials must not go to the host of another registry. */
    static boolean hasOwnRegistry(ApiClient api) {
        return !ZoneLookup.settings(api).registry().isEmpty() && new ZoneRegistry(api).hasTokenService();
    }

    static JsonNode images(ApiClient service, String project) {
        return service.get("/image-usage/" + project);
    }

    private static long storageBytes(ApiClient api, String project) {
        Map<String, Long> sizes = new HashMap<>();
        for (JsonNode claim : api.list(ApiPaths.claims(project))) {
            sizes.put(
                    claim.at("/spec/volumeName")
                            .asText(VolumeNames.idOfClaim(
                                    claim.at("/metadata/uid").asText())),
                    Quantities.bytes(new Quantity(
                            claim.at("/spec/resources/requests/storage").asText("0"))));
        }
        for (JsonNode volume : api.list(ApiPaths.volumes(project))) {
            String id = volume.at("/metadata/name").asText();
            sizes.merge(id, volume.at("/status/sizeBytes").asLong(), Math::max);
            sizes.merge(id, volume.at("/status/snapshotBytes").asLong(), Long::sum);
        }
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
