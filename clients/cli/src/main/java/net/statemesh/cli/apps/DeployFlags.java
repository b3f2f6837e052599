// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.cli.buckets.BucketBinding;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.DatabaseBinding;
import net.statemesh.cli.deploy.SpecEdit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Mixin for the flags that describe an application without a manifest. Omitted settings keep their values. The deploy
 * library runs the edits, again after a conflict, and validates the resulting spec.
 */
final class DeployFlags {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port that the application listens on. It gets a public URL.")
    @Nullable
    Integer port;

    @Option(names = "--replicas", paramLabel = "N", description = "Number of replicas. Turns autoscaling off.")
    @Nullable
    Integer replicas;

    @Option(
            names = "--cpu",
            paramLabel = "CORES",
            description = "CPU request and limit of each replica, such as 500m or 2.")
    @Nullable
    String cpu;

    @Option(
            names = "--memory",
            paramLabel = "BYTES",
            description = "Memory request and limit of each replica, such as 128Mi or 2Gi.")
    @Nullable
    String memory;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Environment variable. Only $(INGRESS_DOMAIN) is expanded, to the generated host name."
                    + " One that looks like a credential is stored in a Secret. Repeatable.")
    Map<String, String> env = new LinkedHashMap<>();

    @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable. Repeatable.")
    List<String> unsetEnv = new ArrayList<>();

    @Option(
            names = "--pull-secret",
            paramLabel = "NAME",
            description = "Secret with the credentials for a private registry. Repeatable.")
    List<String> pullSecrets = new ArrayList<>();

    @Option(names = "--bucket", paramLabel = "NAME[:KEY]", description = BucketBinding.HELP)
    List<String> buckets = new ArrayList<>();

    @Option(
            names = "--database",
            paramLabel = "NAME[:VARIABLE]",
            description =
                    "Set DATABASE_URL, REDIS_URL or VARIABLE to the URL of this database. An empty value removes them. Repeatable.")
    List<String> databases = new ArrayList<>();

    @Mixin
    final PlacementFlags placement = new PlacementFlags();

    @Mixin
    final SiteFlags site = new SiteFlags();

    @Mixin
    final MountFlags mounts = new MountFlags();

    @Mixin
    final TaskFlags tasks = new TaskFlags();

    @Mixin
    final RouteFlags route = new RouteFlags();

    /** The variables of {@code --env-file}. They are stored in a Secret, because such files usually hold passwords. */
    Map<String, String> fileVariables = Map.of();

    AppSettings.Builder settings(ApiClient api, String project) {
        return settings()
                .edit((spec, _) -> BucketBinding.apply(api, project, buckets, spec))
                .edit(new DatabaseBinding(api, project, databases));
    }

    /** The settings that do not depend on the zone. */
    AppSettings.Builder settings() {
        return AppSettings.builder()
                .port(port)
                .protocol(route.protocol)
                .replicas(replicas)
                .cpu(cpu)
                .memory(memory)
                .env(env)
                .secretEnv(fileVariables)
                .unsetEnv(unsetEnv)
                .pullSecrets(pullSecrets)
                .edit(SpecEdit.releaseCommand(tasks.releaseCommand))
                .edit((spec, secrets) -> {
                    ApplicationSpecBuilder changed = spec.toBuilder();
                    placement.change(Optional.of(spec), changed);
                    tasks.change(spec.schedules(), changed);
                    return mounts.change(route.change(changed.build()), secrets::place);
                });
    }

    boolean isEmpty() {
        return port == null
                && route.isEmpty()
                && tasks.isEmpty()
                && mounts.isEmpty()
                && replicas == null
                && cpu == null
                && memory == null
                && env.isEmpty()
                && unsetEnv.isEmpty()
                && pullSecrets.isEmpty()
                && buckets.isEmpty()
                && databases.isEmpty()
                && placement.isEmpty();
    }
}
