// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.Locale;
import java.util.Map;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.source.SourceKind;

/** Turns what a Source stores into the types of the deploy library. */
public final class SourceRequests {
    private SourceRequests() {}

    public static AppSettings.Builder settings(
            ApiClient api, String project, SourceSettings settings, Map<String, String> secretEnv) {
        return AppSettings.builder()
                .port(settings.port())
                .replicas(settings.replicas())
                .cpu(settings.cpu())
                .memory(settings.memory())
                .env(settings.env())
                .secretEnv(secretEnv)
                .unsetEnv(settings.unsetEnv())
                .edit(SpecEdit.releaseCommand(settings.releaseCommand()))
                .edit(SpecEdit.volumes(settings.volumes()))
                .edit(new DatabaseBinding(api, project, settings.databases()));
    }

    public static BuildSettings build(BuildMethod method, Map<String, String> variables) {
        return new BuildSettings(
                method.kind() == null ? null : SourceKind.valueOf(method.kind().toUpperCase(Locale.ROOT)),
                method.dockerfile(),
                method.target(),
                variables,
                method.buildCommand(),
                method.startCommand(),
                method.baseImage(),
                method.buildImage(),
                method.pages(),
                method.singlePage());
    }
}
