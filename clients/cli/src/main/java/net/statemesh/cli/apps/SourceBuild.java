// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.source.BuildPlan;
import net.statemesh.cli.source.Overrides;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.Recognition;
import net.statemesh.cli.source.ServerCode;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.source.folder.SourceFolder;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.RecipeBuild;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;
import net.statemesh.images.WorkFolder;
import org.jspecify.annotations.Nullable;

/**
 * From sources to an image: recognises them, says what it will do, and does it.
 *
 * @param showsPlan whether the result of a dry run is for people, and the plan is part of it
 */
record SourceBuild(Sources sources, BuildFlags flags, SiteOptions site, Environment environment, boolean showsPlan) {
    /**
     * What came of it.
     *
     * @param image as nodes pull it
     * @param port that it listens on; 0 when the caller has to know
     * @param volumes paths that the image declares with {@code VOLUME}
     * @param releaseCommand the release line of the Procfile; empty where there is none
     * @param needsPort whether it is built by a Dockerfile that does not set PORT itself
     */
    record Result(
            String image, int port, ObjectNode plan, List<String> volumes, String releaseCommand, boolean needsPort) {
        /** Adds the Procfile's release command, and the PORT variable that a built-in build would have put into the image. */
        ApplicationSpec complete(ApplicationSpec spec, DeployFlags flags) {
            ApplicationSpec released = flags.tasks.withProcfileRelease(spec, releaseCommand);
            boolean decided = flags.unsetEnv.contains(SpecChange.PORT)
                    || spec.containers().getFirst().env().stream()
                            .anyMatch(each -> each.name().equals(SpecChange.PORT));
            return needsPort && flags.port != null && !decided
                    ? SpecChange.withVariables(
                            released, List.of(EnvVariable.of(SpecChange.PORT, flags.port.toString())))
                    : released;
        }
    }

    private static final Pattern SETS_PORT = Pattern.compile("(?m)^\\h*(?i:ENV)\\h+(?:PORT[\\h=]|.*\\hPORT=)");

    /**
     * Whose image it becomes.
     *
     * @param port that is given, or that the application has; null: neither
     * @param hasUrl whether the application has one already, or is given one
     */
    record Target(
            Applications applications,
            String name,
            @Nullable Integer port,
            boolean hasUrl) {
        String repository() {
            return applications.project() + "/" + name;
        }
    }

    Result run(Target target, boolean dryRun, Console console) {
        BuildOptions options = flags.options(environment.variables());
        Overrides overrides = flags.overrides(target.port(), options);
        try (WorkFolder work = WorkFolder.create()) {
            Path path = sources.fetch(work.path(), console);
            SourceFolder folder = new SourceFolder(path, sources instanceof Sources.Commit);
            BuildPlan plan =
                    Recognition.plan(sources.toString(), folder.top(), folder::kept, folder::published, overrides);
            refuseUnheeded(plan);
            BuildPlan.Steps steps = plan.steps();
            String dockerfile = steps != null
                    ? steps.dockerfile()
                    : plan.kind() == SourceKind.DOCKERFILE ? dockerfile(path, plan.file(), work.path()) : "";
            say(plan, dockerfile, dryRun, console);
            int port = steps != null ? steps.port() : plan.kind() == SourceKind.PAGES ? StaticSite.PORT : 0;
            SourceImage images =
                    new SourceImage(target.repository(), target.applications().api(), console);
            if (dryRun && plan.kind() == SourceKind.PAGES) {
                StaticSite.describe(path, site); // refuses what could not be packed
            }
            DockerfileBuild.Built image = dryRun
                    ? named(images.unbuilt())
                    : steps != null
                            ? byRecipe(folder, steps, options, images, work.path())
                            : asItIs(path, plan, options, images, target.hasUrl());
            boolean needsPort = plan.kind() == SourceKind.DOCKERFILE
                    && !SETS_PORT
                            .matcher(dockerfile.replaceAll("\\\\\\h*\\R", " "))
                            .find();
            return new Result(
                    image.name(),
                    port,
                    PlanText.document(plan, dockerfile),
                    image.volumes(),
                    plan.releaseCommand(),
                    needsPort);
        } catch (IOException e) {
            throw new StateMeshException(
                    CliErrors.LOCAL_FILE,
                    "The files of '" + sources + "' cannot be made ready for the build.",
                    List.of(String.valueOf(e)),
                    List.of("check their permissions, and the free space in " + System.getProperty("java.io.tmpdir")),
                    e);
        }
    }

    private static DockerfileBuild.Built named(String image) {
        return new DockerfileBuild.Built(image, List.of(), List.of());
    }

    private DockerfileBuild.Built asItIs(
            Path path, BuildPlan plan, BuildOptions options, SourceImage images, boolean hasUrl) {
        if (plan.kind() == SourceKind.PAGES) {
            return named(images.pack(path, site));
        }
        DockerfileBuild.Built built =
                images.build(path, new BuildOptions(Path.of(plan.file()), options.target(), options.arguments()));
        offerPorts(hasUrl ? List.of() : built.exposedPorts(), images.console());
        return built;
    }

    private DockerfileBuild.Built byRecipe(
            SourceFolder folder, BuildPlan.Steps steps, BuildOptions options, SourceImage images, Path work)
            throws IOException {
        Path context = Files.createDirectory(work.resolve("context"));
        folder.copyTo(context);
        RecipeBuild build =
                new RecipeBuild(context, steps.dockerfile(), options.arguments(), images.repository(), caches());
        if (!steps.writesPages()) {
            return images.build(build);
        }
        Path pages = Files.createDirectory(work.resolve("pages"));
        build.export(pages);
        if (flags.pages == null) {
            ServerCode.refuseInOutput(sources.toString(), new SourceFolder(pages, true).published());
        }
        return named(images.pack(pages, new SiteOptions(site.singlePage() || steps.singlePage())));
    }

    private void say(BuildPlan plan, String dockerfile, boolean dryRun, Console console) {
        Consumer<String> out = dryRun && showsPlan ? console::result : console::progress;
        PlanText.summary(plan).forEach(out);
        if (dryRun && showsPlan && !dockerfile.isEmpty()) {
            ("\n" + dockerfile.strip() + "\n\n")
                    .lines()
                    .map(PlanText::printable)
                    .forEach(out);
        }
    }

    private void refuseUnheeded(BuildPlan plan) {
        boolean forDockerfile = flags.target != null || flags.dockerfile != null;
        if ((forDockerfile && plan.kind() != SourceKind.DOCKERFILE)
                || (!flags.arguments.isEmpty() && plan.kind() == SourceKind.PAGES)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    (forDockerfile ? "--dockerfile and --target do" : "--build-arg does") + " not go with '"
                            + plan.file() + "', by which '" + sources + "' is deployed.",
                    List.of(),
                    List.of("leave that out", "--as KIND takes the folder for something else"));
        }
    }

    /** That of a commit must be in the commit: it may be a stranger's link to a file of this machine. */
    private String dockerfile(Path folder, String name, Path work) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)
                || (sources instanceof Sources.Commit && !file.toRealPath().startsWith(work.toRealPath()))) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "The Dockerfile '" + name + "' is not a file in '" + sources + "'.",
                    List.of(),
                    List.of("--dockerfile FILE, relative to that folder"));
        }
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private Path caches() {
        String given = environment.variables().getOrDefault("XDG_CACHE_HOME", "");
        return (given.startsWith("/") ? Path.of(given) : environment.home().resolve(".cache"))
                .resolve("statemesh/builds");
    }

    private static void offerPorts(List<Integer> ports, Console console) {
        if (!ports.isEmpty()) {
            console.progress("  the image listens on port "
                    + ports.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ": --port "
                    + (ports.size() == 1 ? ports.getFirst() : "PORT") + " gives it a URL");
        }
    }
}
