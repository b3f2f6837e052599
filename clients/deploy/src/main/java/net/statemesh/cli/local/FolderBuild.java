// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.BuildPlan;
import net.statemesh.cli.source.Overrides;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.Recognition;
import net.statemesh.cli.source.ServerCode;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.source.folder.SourceFolder;
import net.statemesh.cli.source.git.LfsPointers;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;
import net.statemesh.images.WorkFolder;

/**
 * The build of a folder on this machine's disk: what was detected in it, and the steps that an {@link ImageEngine} has
 * to run. The constructor does the detection. The folder must exist until the build ends.
 */
public final class FolderBuild {
    private static final Pattern SETS_PORT = Pattern.compile("(?m)^\\h*(?i:ENV)\\h+(?:PORT[\\h=]|.*\\hPORT=)");

    private static final int MAX_NAMED = 8;

    private final LocalFolder source;
    private final BuildSettings settings;
    private final SourceFolder files;
    private final BuildPlan plan;
    private final String dockerfile;

    /** Throws if nothing is detected, or if the settings do not fit what is. */
    public FolderBuild(LocalFolder source, BuildRequest request) {
        this.source = source;
        this.settings = request.settings();
        Overrides overrides = request.overrides();
        this.files = source.files();
        this.plan = Recognition.plan(source.toString(), files.top(), files::kept, files::published, overrides);
        refuseUnusedSettings();
        refuseIgnoredIndex();
        this.dockerfile = plan.steps() != null
                ? plan.steps().dockerfile()
                : plan.kind() == SourceKind.DOCKERFILE ? source.dockerfile(plan.file()) : "";
    }

    BuildPlan plan() {
        return plan;
    }

    /** Whether the Dockerfile or a build variable names an image in this registry. */
    boolean usesImagesOf(String registry) {
        return Stream.concat(Stream.of(dockerfile), settings.arguments().values().stream())
                .anyMatch(text -> text.contains(registry + "/"));
    }

    SourceFolder files() {
        return files;
    }

    BuiltImage preview(String image, DeployListener listener) {
        announce(listener);
        if (plan.kind() == SourceKind.PAGES) {
            StaticSite.check(source.path(), siteOptions());
        }
        return result(named(image));
    }

    public BuiltImage run(ImageEngine engine, DeployListener listener) {
        announce(listener);
        if (plan.steps() != null) {
            return result(byRecipe(plan.steps(), engine));
        }
        return result(
                plan.kind() == SourceKind.PAGES
                        ? named(engine.packSite(source.path(), siteOptions()))
                        : engine.build(
                                source.path(),
                                new BuildOptions(Path.of(plan.file()), settings.target(), settings.arguments())));
    }

    private SiteOptions siteOptions() {
        return new SiteOptions(settings.singlePage(), files::withholds);
    }

    private void announce(DeployListener listener) {
        listener.buildPlan(PlanText.summary(plan), dockerfile);
        SortedSet<String> withheld = plan.kind() == SourceKind.PAGES ? files.withheld() : new TreeSet<>();
        if (!withheld.isEmpty()) {
            listener.progress("  ! ignore files keep these out of the site: "
                    + withheld.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                    + (withheld.size() > MAX_NAMED ? ", …" : "") + " → !PATH in .statemeshignore publishes one");
        }
        if (source.origin() == SourceFolder.Origin.COMMIT) {
            return; // The checkout has fetched its files from Git LFS.
        }
        try {
            LfsPointers.refuse(source.path(), new FolderArchive(source.path()).paths(plan, files));
        } catch (IOException _) {
            // The build reports a file that it cannot read.
        } catch (StateMeshException e) {
            // A local build may accept a folder that cannot be listed here. Otherwise it reports the cause itself.
            if (e.code().equals(SourceErrors.GIT)) {
                throw e;
            }
        }
    }

    private DockerfileBuild.Built byRecipe(BuildPlan.Steps steps, ImageEngine engine) {
        try (WorkFolder work = WorkFolder.create()) {
            Path context = Files.createDirectory(work.path().resolve("context"));
            files.copyTo(context);
            if (!steps.writesPages()) {
                return engine.buildRecipe(context, dockerfile, settings.arguments());
            }
            Path pages = Files.createDirectory(work.path().resolve("pages"));
            engine.exportRecipe(context, dockerfile, settings.arguments(), pages);
            if (settings.pages() == null) {
                ServerCode.refuseInOutput(
                        source.toString(), new SourceFolder(pages, SourceFolder.Origin.SELECTION).published());
            }
            return named(
                    engine.packSite(pages, new SiteOptions(settings.singlePage() || steps.singlePage(), _ -> false)));
        } catch (IOException e) {
            throw LocalFolder.notPrepared(source, e);
        }
    }

    private BuiltImage result(DockerfileBuild.Built image) {
        int port = plan.steps() != null ? plan.steps().port() : plan.kind() == SourceKind.PAGES ? StaticSite.PORT : 0;
        boolean isDockerfile = plan.kind() == SourceKind.DOCKERFILE;
        boolean needsPort = isDockerfile
                && !SETS_PORT.matcher(dockerfile.replaceAll("\\\\\\h*\\R", " ")).find();
        return new BuiltImage(
                        image.name(),
                        isDockerfile ? image.exposedPorts() : List.of(),
                        image.volumes(),
                        new BuiltImage.Detected(
                                PlanText.document(plan, dockerfile), port, plan.releaseCommand(), needsPort))
                .withCommit(source.commit());
    }

    private static DockerfileBuild.Built named(String image) {
        return new DockerfileBuild.Built(image, List.of(), List.of());
    }

    private void refuseIgnoredIndex() {
        if (plan.kind() == SourceKind.PAGES
                && files.top().paths().contains(plan.file())
                && files.withholds(plan.file())) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "An ignore file excludes the " + plan.file() + " of '" + source
                            + "', and ignored files are not published.",
                    "add the line !" + plan.file() + " to .statemeshignore in that folder");
        }
    }

    private void refuseUnusedSettings() {
        boolean forDockerfile = settings.target() != null || settings.dockerfile() != null;
        if ((forDockerfile && plan.kind() != SourceKind.DOCKERFILE)
                || (!settings.arguments().isEmpty() && plan.kind() == SourceKind.PAGES)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    (forDockerfile ? "--dockerfile and --target" : "--build-arg") + " cannot be used with '"
                            + plan.file() + "', by which '" + source + "' is deployed.",
                    "leave that out",
                    "--as KIND builds the folder as another project type");
        }
    }
}
