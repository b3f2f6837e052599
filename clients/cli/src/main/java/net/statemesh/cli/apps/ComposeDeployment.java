// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.PodTrouble;
import net.statemesh.cli.output.Format;
import net.statemesh.images.DockerfileBuild;
import org.jspecify.annotations.Nullable;

/** Deploys compose files. Until everything is checked and built, nothing is written. */
final class ComposeDeployment {
    private static final int MAX_SHOWN = 100;

    private final Session session;
    private final Applications applications;
    private final Deployment.Mode mode;
    private final FileFlags flags;
    private final Map<String, GivenSecrets> secrets = new HashMap<>();
    private final Map<Build, DockerfileBuild.Built> images = new HashMap<>();

    ComposeDeployment(Session session, Applications applications, Deployment.Mode mode, FileFlags flags) {
        this.session = session;
        this.applications = applications;
        this.mode = mode;
        this.flags = flags;
    }

    /** @param only the one service that is wanted, with those it needs */
    void run(GivenFiles files, @Nullable String only, Format format) {
        Stack planned = translated(files, only);
        ObjectDeployment deployment = new ObjectDeployment(session, applications, mode);
        DeployedStack present = new DeployedStack(applications, planned.name());
        refuseOrNote(
                Stream.concat(planned.findings().stream(), present.obstacles(planned).stream())
                        .toList(),
                files);
        Stack stack = planned.built(present::image);
        deployment.check(manifests(stack), DeployedStack::mustMakeRoom);
        if (mode.dryRun()) {
            stack.workloads().stream()
                    .filter(workload -> workload.build() != null)
                    .forEach(workload -> session.console()
                            .progress(workload.name() + "  would be built, and changed if its image changes"));
        } else {
            if (planned.workloads().stream().anyMatch(workload -> workload.build() != null)) {
                stack = planned.built(workload -> {
                    DockerfileBuild.Built built = build(workload);
                    deployment.imageVolumes().ofBuild(workload.name(), built.volumes(), workload.spec());
                    return built.name();
                });
                deployment.check(manifests(stack), DeployedStack::mustMakeRoom);
            }
            secrets.values().forEach(GivenSecrets::write);
        }
        roll(stack, deployment);
        present.clear(stack, flags.removeOrphans, mode.dryRun(), session.console());
        deployment.report(format);
    }

    private Stack translated(GivenFiles files, @Nullable String only) {
        ComposeProject.Input input = new ComposeProject.Input(
                files.texts(),
                files.folder(),
                flags.absoluteEnvFiles(),
                session.environment().variables(),
                session.environment().home());
        return Translation.of(
                ComposeProject.read(input, new DiskTree()),
                flags.profiles,
                only,
                Zone.settings(applications.api()),
                Zone.isEmbedded(applications.api()),
                (service, data) -> secrets.computeIfAbsent(service, name -> new GivenSecrets(applications, name))
                        .place(data));
    }

    private void refuseOrNote(List<Finding> findings, GivenFiles files) {
        files.notes().forEach(note -> session.console().progress("  ! " + note));
        findings.stream()
                .filter(finding -> !finding.stops())
                .forEach(note -> session.console().progress("  ! " + note));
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

    private DockerfileBuild.Built build(Workload workload) {
        return images.computeIfAbsent(Objects.requireNonNull(workload.build()), build -> {
            Function<Build, DockerfileBuild.Built> builder = ready -> SourceImage.build(
                    ready.context(),
                    ready.options(),
                    applications.project(),
                    workload.name(),
                    applications.api(),
                    session.console());
            Build.Layer layer = build.layer();
            return layer == null ? builder.apply(build) : FileLayer.build(layer, builder);
        });
    }

    /** Names first: the master gives an application a Service of its own where it finds none. */
    private static void roll(Stack stack, ObjectDeployment deployment) {
        manifests(stack).stream()
                .filter(each -> !each.isApplication())
                .forEach(manifest -> deployment.write(manifest, 0));
        Map<String, Manifest> started = new HashMap<>();
        for (Workload workload : stack.workloads()) {
            workload.needs().stream().map(started::get).filter(Objects::nonNull).forEach(deployment::await);
            Manifest manifest = manifests(stack, workload).getLast();
            deployment.write(manifest, workload.life() == Workload.Life.RESTARTING ? PodTrouble.TOLERATED_RESTARTS : 0);
            if (workload.life() == Workload.Life.ONCE) {
                deployment.runOnce(manifest);
            }
            started.put(workload.name(), manifest);
        }
        deployment.finish();
    }

    private static List<Manifest> manifests(Stack stack) {
        return stack.workloads().stream()
                .flatMap(workload -> manifests(stack, workload).stream())
                .toList();
    }

    private static List<Manifest> manifests(Stack stack, Workload workload) {
        String origin = workload.place().file() + ":" + workload.place().line();
        return stack.objects(workload).stream()
                .map(object -> new Manifest(object, origin))
                .toList();
    }
}
