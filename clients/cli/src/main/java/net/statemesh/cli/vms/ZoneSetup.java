// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.cli.Session;
import net.statemesh.cli.apps.SourceImage;
import net.statemesh.cli.apps.Zone;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.output.Console;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageReference;
import net.statemesh.images.WorkFolder;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import net.statemesh.machines.image.HostPackages;
import net.statemesh.machines.image.RunnerImage;
import org.jspecify.annotations.Nullable;

/** Reads and writes what a zone needs to run virtual machines. */
record ZoneSetup(Session session, ApiClient api) {
    VmSettings settings() {
        return VmSettings.from(data());
    }

    /** @param allowEmulation null keeps the current setting. The initial one allows emulation only in a zone from {@code up}. */
    void enable(@Nullable Boolean allowEmulation, boolean mayInstall) throws IOException, InterruptedException {
        if (!new SelfReviews(api).may(ImageRepository.PUSH, ImageRepository.RESOURCE, "", "")) {
            throw VmErrors.of(
                    VmErrors.NOT_ENABLED,
                    "Only the zone's administrator can enable virtual machines.",
                    "ask the administrator to run: statemesh vms enable");
        }
        Console console = session.console();
        Consumer<String> progress = line -> console.progress("  " + line);
        progress.accept("preparing the zone for virtual machines");
        HostPackages.ensure(mayInstall, progress);
        boolean current = data().containsKey(VmSettings.ALLOW_EMULATION)
                ? settings().allowEmulation()
                : Zone.isEmbedded(api) || Zone.settings(api).domain().endsWith(".localhost");
        boolean emulation = Objects.requireNonNullElse(allowEmulation, current);
        ObjectNode patch = Json.object();
        try (WorkFolder work = WorkFolder.create()) {
            patch.putObject("data")
                    .put(
                            VmSettings.RUNNER_IMAGE,
                            push(RunnerImage.describe(work.path(), progress), RunnerImage.REFERENCE))
                    .put(VmSettings.ALLOW_EMULATION, Boolean.toString(emulation));
        }
        api.mergePatch(ApiPaths.zoneSettings(), patch);
        console.done("virtual machines are enabled; by default they "
                + (emulation ? "use software emulation when no node has KVM" : "require a node with KVM"));
    }

    /** Returns the name under which nodes pull the image. */
    String push(ImageBuilder image, String reference) {
        ImageReference target = ImageReference.parse(reference);
        return new SourceImage(target.repository(), api, session.console()).send(image, target.tag());
    }

    private Map<String, String> data() {
        return api.get(ApiPaths.zoneSettings())
                .path("data")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }
}
