// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.ManifestSet;
import net.statemesh.cli.manifest.Manifests;
import net.statemesh.cli.manifest.PodTrouble;

/** Deploys compose files or Kubernetes manifests. */
record FileDeployment(DeployContext context, DeployMode mode, FileSettings settings) {
    DeployResult run(DeployFiles files) {
        if (files.areCompose()) {
            return new ComposeDeployment(context, mode, settings).run(files);
        }
        if (files.texts().entrySet().stream()
                .allMatch(file -> ManifestSet.hasOnlyApplications(file.getValue(), file.getKey()))) {
            List<Manifest> all = files.texts().entrySet().stream()
                    .flatMap(file -> Manifests.applications(file.getValue(), file.getKey()).stream()
                            .map(object -> new Manifest(object, file.getKey())))
                    .toList();
            return DeployResult.of(new Deployment(context, mode)
                    .fromManifests(selected(all, files, "Application").stream()
                            .map(Manifest::object)
                            .toList()));
        }
        ManifestSet set = ManifestSet.read(files.texts());
        set.notes().forEach(note -> context.listener().progress("  ! " + note));
        List<Manifest> manifests = selected(set.manifests(), files, "object");
        ObjectDeployment deployment = new ObjectDeployment(context, mode, new DeployedImages(context), false);
        deployment.check(manifests, (present, wanted) -> false, Set.of());
        manifests.forEach(manifest -> deployment.write(manifest, PodTrouble.TOLERATED_RESTARTS));
        deployment.finish();
        return deployment.result();
    }

    private List<Manifest> selected(List<Manifest> all, DeployFiles files, String noun) {
        String name = settings.only();
        List<Manifest> selected = all.stream()
                .filter(each -> name == null || each.name().equals(name))
                .toList();
        if (selected.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "'" + String.join("', '", files.texts().keySet()) + "' has no " + noun + " '" + name + "'.",
                    "leave NAME out");
        }
        return selected;
    }
}
