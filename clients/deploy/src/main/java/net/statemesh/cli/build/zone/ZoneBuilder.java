// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import java.io.IOException;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.Overrides;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.images.Registry;
import org.jspecify.annotations.Nullable;

/**
 * Builds in a Job that it creates as the user, so that the project's permissions, quota, network policies and billing
 * apply as they do to any other pod. The pod receives short-lived registry tokens and the credentials of a Git address,
 * but never the user's credentials for the zone. This class reads nothing on this machine but the sources that it is
 * given, and never fetches a Git address itself.
 *
 * @param logins for private base images; the pod receives all of them
 * @param routerAuthority the CA of the zone's own host names as PEM, for a repository that runs in a local zone
 */
public record ZoneBuilder(
        ApiClient api,
        BuildSize size,
        List<RegistryLogin> logins,
        @Nullable String routerAuthority) implements SourceBuilder {
    public ZoneBuilder(ApiClient api, BuildSize size) {
        this(api, size, List.of(), null);
    }

    @Override
    public BuiltImage preview(BuildRequest request, DeployListener listener) {
        check(request);
        listener.progress(
                "  " + request.source() + " would be built in the zone, where its port and start command are detected");
        return new BuiltImage(new ZoneRegistry(api).unbuilt(request.repository()), List.of(), List.of(), null);
    }

    @Override
    public BuiltImage build(BuildRequest request, DeployListener listener) {
        check(request);
        SourceArchive archive = request.source() instanceof BuildSource.Folder folder ? folder.archive(request) : null;
        ZoneRegistry registry = new ZoneRegistry(api);
        BuildOrder order = new BuildOrder(
                BuildOrder.VERSION,
                request.project(),
                request.application(),
                archive == null ? request.settings() : archive.settings(),
                request.port(),
                request.source().toString(),
                request.source() instanceof BuildSource.Git git ? git.address() : null,
                archive == null ? 0 : archive.sizeBytes(),
                archive != null && archive.isSelection(),
                registry.name(),
                registry.pushAddress(),
                api.who().authorityPem(),
                logins,
                routerAuthority);
        BuildJob.requirePermission(api, request.project());
        String image = BuilderImage.await(registry, listener);
        BuildJob job = BuildJob.create(api, request, image, size);
        BuiltImage built;
        try (job;
                Registry tokens = registry.open()) {
            listener.buildJob(job.name());
            listener.progress("  building in the zone, as job/" + job.name() + " with " + job.size());
            String pod = job.awaitPod(listener);
            try (PodConnection connection = PodConnection.open(api, request.project(), pod)) {
                try {
                    built = new BuildConversation(connection.channel(), order, tokens::token, listener)
                            .run(archive, connection::abort);
                } catch (IOException e) {
                    throw job.lost(e, connection.errors());
                }
            } catch (IOException e) {
                throw job.lost(e, List.of());
            }
        } catch (RuntimeException e) {
            awaitReleaseQuietly(job);
            throw e;
        }
        job.awaitRelease();
        return built;
    }

    /** The project's next build may start at once, and needs the quota. */
    private static void awaitReleaseQuietly(BuildJob job) {
        try {
            job.awaitRelease();
        } catch (StateMeshException _) {
            // The failure of the build says more.
        }
    }

    /** Throws unless the caller may build in the project. */
    public static void requirePermission(ApiClient api, String project) {
        BuildJob.requirePermission(api, project);
    }

    /** Deletes the Job of a build whose client was lost, and waits a limited time until its quota is free. */
    public static void discard(ApiClient api, String project, String name) {
        BuildJob job = new BuildJob(api, project, name, BuildSize.AUTOMATIC, List.of());
        job.close();
        job.awaitRelease();
    }

    private static void check(BuildRequest request) {
        Overrides _ = request.overrides();
        if (request.source() instanceof BuildSource.Git git
                && !git.address().url().matches("(?i)https?://.*")) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "The zone cannot fetch '" + git + "': it accepts only https:// and http:// addresses.",
                    "use the repository's HTTPS address",
                    "with the CLI, install git on your machine");
        }
    }
}
