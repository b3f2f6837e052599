// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.ManifestSet;
import net.statemesh.cli.manifest.Manifests;
import net.statemesh.cli.manifest.PodTrouble;
import net.statemesh.cli.output.Format;
import org.jspecify.annotations.Nullable;

/** {@code apps deploy -f}: brings about what files describe. */
record FileDeployment(
        Session session, Applications applications, Deployment.Mode mode, Format format, FileFlags flags) {

    void run(Path file, @Nullable String name) {
        run(List.of(file), name);
    }

    /** @param name of the one application, service or object that is wanted; without it all */
    void run(List<Path> paths, @Nullable String name) {
        GivenFiles files = GivenFiles.read(paths, session.environment().in());
        if (files.areCompose()) {
            new ComposeDeployment(session, applications, mode, flags).run(files, name, format);
            return;
        }
        flags.refuseForManifests();
        if (files.texts().entrySet().stream()
                .allMatch(file -> ManifestSet.hasOnlyApplications(file.getValue(), file.getKey()))) {
            List<Manifest> all = files.texts().entrySet().stream()
                    .flatMap(file -> Manifests.applications(file.getValue(), file.getKey()).stream()
                            .map(object -> new Manifest(object, file.getKey())))
                    .toList();
            ofApplications(named(all, name, paths, "Application"));
        } else {
            ManifestSet set = ManifestSet.read(files.texts());
            set.notes().forEach(note -> session.console().progress("  ! " + note));
            ofAnyKinds(named(set.manifests(), name, paths, "object"));
        }
    }

    private void ofApplications(List<Manifest> manifests) {
        Deployment deployment = new Deployment(applications, session.console(), session.firstAnswer(), mode);
        new DeployReport(session.console(), format, mode.dryRun())
                .print(deployment.fromManifests(
                        manifests.stream().map(Manifest::object).toList()));
    }

    private void ofAnyKinds(List<Manifest> manifests) {
        ObjectDeployment deployment = new ObjectDeployment(session, applications, mode);
        deployment.check(manifests, (present, wanted) -> false);
        manifests.forEach(manifest -> deployment.write(manifest, PodTrouble.TOLERATED_RESTARTS));
        deployment.finish();
        deployment.report(format);
    }

    private static List<Manifest> named(List<Manifest> all, @Nullable String name, List<Path> paths, String noun) {
        List<Manifest> named = all.stream()
                .filter(each -> name == null || each.name().equals(name))
                .toList();
        if (named.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "'" + paths.stream().map(Path::toString).collect(Collectors.joining("', '")) + "' has no " + noun
                            + " '" + name + "'.",
                    List.of(),
                    List.of("leave NAME out"));
        }
        return named;
    }
}
