// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.compose.Attachments;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.PodTrouble;
import net.statemesh.cli.operation.DeployListener;

/**
 * Deploys compose files. It writes no application until all services are validated and built. A later failure leaves
 * the services that were already written. An instance runs once, on one thread.
 */
final class ComposeDeployment {
    private static final int MAX_SHOWN = 100;

    private final DeployContext context;
    private final DeployListener listener;
    private final Applications applications;
    private final DeployMode mode;
    private final FileSettings settings;
    private final DeployedImages deployed;
    private final Map<String, GivenSecrets> secrets = new HashMap<>();
    private final Map<Build, BuiltImage> images = new HashMap<>();

    private boolean backsUpVolumes;

    ComposeDeployment(DeployContext context, DeployMode mode, FileSettings settings) {
        this.context = context;
        this.applications = context.applications();
        this.listener = context.listener();
        this.mode = mode;
        this.settings = settings;
        this.deployed = new DeployedImages(context);
    }

    DeployResult run(DeployFiles files) {
        backsUpVolumes = files.backsUpVolumes();
        Stack planned = translated(files);
        ObjectDeployment deployment = new ObjectDeployment(context, mode, deployed, true);
        DeployedStack present = new DeployedStack(applications, planned.name());
        refuseOrNote(
                Stream.concat(planned.findings().stream(), present.obstacles(planned).stream())
                        .toList(),
                files);
        files.check(planned);
        if (backsUpVolumes
                && planned.workloads().stream()
                        .anyMatch(workload -> !workload.spec().volumes().isEmpty())) {
            listener.progress(
                    "  ! Each volume is backed up every day to a bucket of the zone. The project's object server stores the backups, and is charged.");
        }
        Stack stack = planned.built(workload -> {
            String image = present.image(workload);
            deployed.know(image, List.of()); // It stands in for an image that is not built yet.
            return image;
        });
        Set<String> removed = present.removedApplications(stack, settings.removeOrphans());
        deployment.check(withAttachments(stack), DeployedStack::mustBeRecreated, removed);
        if (mode.dryRun()) {
            stack.workloads().stream()
                    .filter(workload -> workload.build() != null)
                    .forEach(workload ->
                            listener.progress(workload.name() + "  would be built, and changed if its image changes"));
        } else {
            if (planned.workloads().stream().anyMatch(workload -> workload.build() != null)) {
                stack = planned.built(workload -> {
                    BuiltImage built = build(workload, files);
                    deployed.know(built.image(), built.volumes());
                    return built.image();
                });
                deployment.check(withAttachments(stack), DeployedStack::mustBeRecreated, removed);
            }
            files.beforeWriting();
            secrets.values().forEach(GivenSecrets::write);
        }
        roll(stack, deployment, files);
        present.clear(stack, settings.removeOrphans(), mode.dryRun(), listener);
        return deployment.result();
    }

    private Stack translated(DeployFiles files) {
        return Translation.of(
                files.compose(),
                settings.profiles(),
                settings.only(),
                ZoneLookup.settings(applications.api()),
                ZoneLookup.isEmbedded(applications.api()),
                this::isPublic,
                (service, data) -> secrets.computeIfAbsent(service, name -> new GivenSecrets(applications, name))
                        .place(data));
    }

    private boolean isPublic(String application, int port) {
        return Hostnames.isDnsLabel(application)
                && applications.byName(application).stream()
                        .flatMap(deployed -> Statuses.spec(deployed).entrypoints().stream())
                        .anyMatch(entrypoint -> entrypoint.withRules(null).equals(Entrypoint.toPort(port)));
    }

    private void refuseOrNote(List<Finding> findings, DeployFiles files) {
        files.notes().forEach(note -> listener.progress("  ! " + note));
        findings.stream().filter(finding -> !finding.stops()).forEach(note -> listener.progress("  ! " + note));
        List<String> stops =
                findings.stream().filter(Finding::stops).map(Finding::toString).toList();
        if (!stops.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "Nothing was changed: " + Words.count(stops.size(), "problem") + " in '"
                            + String.join("', '", files.texts().keySet()) + "'.",
                    stops.stream().limit(MAX_SHOWN).toList(),
                    List.of(
                            "to leave the file as it is, put the changes into a second one: -f compose.yaml -f zone.yaml"));
        }
    }

    private BuiltImage build(Workload workload, DeployFiles files) {
        return images.computeIfAbsent(
                Objects.requireNonNull(workload.build()),
                build -> files.build(
                        build,
                        (source, how) -> context.builder()
                                .build(
                                        new BuildRequest(applications.project(), workload.name(), source, how, null),
                                        listener)));
    }

    /**
     * Writes the Services, and then the applications in dependency order. The master would otherwise create its own
     * Service for an application.
     */
    private void roll(Stack stack, ObjectDeployment deployment, DeployFiles files) {
        manifests(stack).stream()
                .filter(each -> !each.isApplication())
                .forEach(manifest -> deployment.write(manifest, 0));
        Map<String, Manifest> started = new HashMap<>();
        for (Workload workload : stack.workloads()) {
            workload.needs().stream().map(started::get).filter(Objects::nonNull).forEach(deployment::await);
            Manifest manifest = withAttachments(manifests(stack, workload).getLast(), listener);
            deployment.write(manifest, workload.life() == Workload.Life.RESTARTING ? PodTrouble.TOLERATED_RESTARTS : 0);
            if (!mode.dryRun()) {
                files.afterWriting(workload.name());
            }
            if (workload.life() == Workload.Life.ONCE) {
                deployment.runOnce(manifest);
            }
            started.put(workload.name(), manifest);
        }
        deployment.finish();
    }

    private List<Manifest> withAttachments(Stack stack) {
        return manifests(stack).stream()
                .map(each -> each.isApplication() ? withAttachments(each, DeployListener.SILENT) : each)
                .toList();
    }

    /** Reads the application again, because a build or an earlier service can have taken minutes. */
    private Manifest withAttachments(Manifest service, DeployListener told) {
        Optional<JsonNode> before = applications.byName(service.name());
        Attachments attachments = Attachments.of(service.object(), before);
        if (!attachments.kept().isEmpty()) {
            told.progress(
                    service.name() + "  keeps what other commands have set: " + String.join(", ", attachments.kept()));
        }
        ApplicationSpec spec = deployed.withVolumes(
                service.name(), before, deployed.withMovedTags(before, Statuses.spec(attachments.application())));
        return new Manifest(attachments.application().set("spec", Statuses.tree(spec)), service.origin());
    }

    private List<Manifest> manifests(Stack stack) {
        return stack.workloads().stream()
                .flatMap(workload -> manifests(stack, workload).stream())
                .toList();
    }

    private List<Manifest> manifests(Stack stack, Workload workload) {
        String origin = workload.place().file() + ":" + workload.place().line();
        List<ObjectNode> objects = stack.objects(workload);
        if (backsUpVolumes && !workload.spec().volumes().isEmpty()) {
            objects.getLast().withObject("/metadata/labels").put(Labels.VOLUME_BACKUPS, "true");
        }
        return objects.stream().map(object -> new Manifest(object, origin)).toList();
    }
}
