// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.manifest.Manifests;
import net.statemesh.cli.output.Format;
import org.jspecify.annotations.Nullable;

/** {@code apps deploy -f}: brings about what a file describes. */
record FileDeployment(
        Session session, Applications applications, Deployment.Mode mode, Format format, FileFlags flags) {
    /** @param name of the one application that is wanted; without it all */
    void run(Path file, @Nullable String name) {
        List<ObjectNode> manifests =
                Manifests.applications(file, session.environment().in());
        if (name != null) {
            manifests = manifests.stream()
                    .filter(manifest -> manifest.at("/metadata/name").asText().equals(name))
                    .toList();
            if (manifests.isEmpty()) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "'" + file + "' has no Application '" + name + "'.",
                        List.of(),
                        List.of("leave NAME out"));
            }
        }
        Deployment deployment = new Deployment(applications, session.console(), session.firstAnswer(), mode);
        new DeployReport(session.console(), format, mode.dryRun()).print(deployment.fromManifests(manifests));
    }
}
