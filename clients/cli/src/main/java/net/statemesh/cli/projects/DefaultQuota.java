// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code projects default-quota}. */
@Command(mixinStandardHelpOptions = true)
public final class DefaultQuota implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final DiskQuotaOptions disks = new DiskQuotaOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    public DefaultQuota(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ObjectNode project = Json.object();
        project.putObject("spec").set("quota", disks.limits());
        CreateProject.requireValid(project, List.of(), "default-quota");
        ObjectNode patch = Json.object();
        disks.given().forEach((disk, size) -> patch.withObject("/data").put(disk.setting(), size));
        Map<String, String> settings = new HashMap<>();
        try (ApiClient api = session.api()) {
            JsonNode stored =
                    patch.isEmpty() ? api.get(ApiPaths.zoneSettings()) : api.mergePatch(ApiPaths.zoneSettings(), patch);
            stored.path("data").forEachEntry((key, value) -> settings.put(key, value.asText()));
        }
        new Listing<DiskQuota>(
                        List.of(
                                Column.of("QUOTA", DiskQuota::field),
                                Column.of("DEFAULT", disk -> disk.defaultIn(settings))),
                        DiskQuota::field,
                        disk -> Json.object().put("name", disk.field()).put("default", disk.defaultIn(settings)))
                .print(List.of(DiskQuota.values()), output.format(), session.console(), "");
        return 0;
    }
}
