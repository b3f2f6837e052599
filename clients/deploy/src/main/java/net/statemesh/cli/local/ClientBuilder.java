// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Environment;
import net.statemesh.cli.build.BuildErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.BuildPlan;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.source.git.GitCheckout;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.StaticSite;
import net.statemesh.images.WorkFolder;
import net.statemesh.machine.OperatingSystem;

/**
 * The builder of a program on the user's own machine. With {@code AUTO}, it builds there if that is Linux with the
 * required programs, and otherwise in the zone. So does a build from one of the zone's images, which buildah cannot
 * pull. A failed local build is not repeated in the zone.
 */
public record ClientBuilder(ZoneRegistry registry, Environment environment, Place place, SourceBuilder zone)
        implements SourceBuilder {
    /** Where images are built. */
    public enum Place {
        AUTO,
        LOCAL,
        ZONE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public BuiltImage preview(BuildRequest request, DeployListener listener) {
        if (zoneHasToFetch(request)) {
            return zone.preview(request, listener);
        }
        return withFolder(
                request,
                listener,
                folder -> new FolderBuild(folder, request).preview(registry.unbuilt(request.repository()), listener));
    }

    @Override
    public BuiltImage build(BuildRequest request, DeployListener listener) {
        if (zoneHasToFetch(request)) {
            return zone.build(request, listener);
        }
        return withFolder(request, listener, folder -> {
            if (place == Place.ZONE || (place == Place.AUTO && !OperatingSystem.isLinux())) {
                return zone.build(request.from(folder), listener);
            }
            FolderBuild build = new FolderBuild(folder, request);
            if (place == Place.AUTO && build.usesImagesOf(registry.name())) {
                return zone.build(request.from(folder), listener);
            }
            Optional<StateMeshException> missing =
                    place == Place.AUTO ? missingProgram(build.plan()) : Optional.empty();
            return missing.isPresent()
                    ? insteadOf(missing.get(), request.from(folder), listener)
                    : build.run(new BuildahEngine(registry, request.repository(), environment, listener), listener);
        });
    }

    @Override
    public boolean runsOnUsersMachine() {
        return true;
    }

    /** A local git is preferred, because it has the user's keys and can reach private networks. */
    private boolean zoneHasToFetch(BuildRequest request) {
        return request.source() instanceof BuildSource.Git && place != Place.LOCAL && !GitCheckout.isPossible();
    }

    private static BuiltImage withFolder(
            BuildRequest request, DeployListener listener, Function<LocalFolder, BuiltImage> action) {
        return switch (request.source()) {
            case LocalFolder folder -> action.apply(folder);
            case BuildSource.Git git -> {
                try (WorkFolder work = WorkFolder.create()) {
                    LocalFolder folder = LocalFolder.fetch(git.address(), work.path(), List.of(), listener);
                    // A builder in the zone receives only the files, and cannot report their commit.
                    yield action.apply(folder).withCommit(folder.commit());
                } catch (IOException e) {
                    throw LocalFolder.notPrepared(git, e);
                }
            }
            case BuildSource.Folder other -> throw new IllegalArgumentException("not on this machine's disk: " + other);
        };
    }

    private static Optional<StateMeshException> missingProgram(BuildPlan plan) {
        try {
            if (plan.kind() != SourceKind.PAGES) {
                DockerfileBuild.requireBuildah();
            }
            if (plan.kind() == SourceKind.PAGES
                    || (plan.steps() != null && plan.steps().writesPages())) {
                StaticSite.hostFiles();
            }
            return Optional.empty();
        } catch (StateMeshException e) {
            return Optional.of(e);
        }
    }

    /** If the zone cannot build either, the user has to install the program. */
    private BuiltImage insteadOf(StateMeshException missing, BuildRequest request, DeployListener listener) {
        try {
            return zone.build(request, listener);
        } catch (StateMeshException e) {
            if (!e.code().equals(BuildErrors.UNAVAILABLE) && !e.code().equals(BuildErrors.NOT_ALLOWED)) {
                throw e;
            }
            List<String> evidence = Stream.concat(Stream.of(e.sentence()), e.evidence().stream())
                    .toList();
            throw new StateMeshException(missing.code(), missing.sentence(), evidence, missing.next(), e);
        }
    }
}
