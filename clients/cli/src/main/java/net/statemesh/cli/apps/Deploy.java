// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.compose.EnvFiles;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.FileSettings;
import net.statemesh.cli.local.DiskTree;
import net.statemesh.cli.local.LocalFiles;
import net.statemesh.cli.local.LocalFolder;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.source.git.GitAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apps deploy} creates or updates applications from an image, source code, compose files or manifests. */
@Command(
        mixinStandardHelpOptions = true,
        customSynopsis = "statemesh deploy [NAME | DIR] [--image REF | --path DIR | --git URL | -f FILE] [OPTIONS]",
        description = "Settings that you do not name keep their current values.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  statemesh deploy .",
            "  statemesh deploy shop --image shop:2 --port 8080 --replicas 3",
            "  statemesh deploy shop --env-file .env --release-command './manage.py migrate'",
            "  statemesh deploy notes --image notes:1 --port 3000 --volume data:/data:10Gi",
            "  statemesh deploy -f compose.yaml --dry-run"
        })
public final class Deploy implements Callable<Integer> {
    private final Session session;

    @ArgGroup
    private Name given = new Name();

    @ArgGroup
    private Source source = new Source();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = {
                "Compose file, Kubernetes manifests, or a folder with either. Use - for standard input.",
                "As FILE:PATH[:MODE][:live], mounts a local file. A change replaces the replicas unless the file is live. Repeatable."
            })
    private List<String> files = new ArrayList<>();

    @Mixin
    private final DeployFlags flags = new DeployFlags();

    @Mixin
    private final BuildFlags build = new BuildFlags();

    @Mixin
    private final FileFlags fileFlags = new FileFlags();

    @Mixin
    private final LossFlags losses = new LossFlags();

    @Mixin
    private final RegionFlags place = new RegionFlags();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Option(names = "--new", description = "Fail if a different application with this name exists.")
    private boolean onlyNew;

    @Option(names = "--dry-run", description = "Validate and print the plan, without building or changing anything.")
    private boolean dryRun;

    /** The application's name. {@code --appName} exists for compatibility with StateMesh's public CLI. */
    static final class Name {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description =
                        "Application name, or a folder such as . or ./shop. Defaults to the name of the folder or repository. With -f, selects one service or object.")
        @Nullable
        String name;

        @Option(names = "--appName", paramLabel = "NAME", hidden = true)
        @Nullable
        String option;

        @Nullable
        String value() {
            return name == null ? option : name;
        }
    }

    /** The mutually exclusive sources. */
    static final class Source {
        @Option(names = "--image", paramLabel = "REF", description = "Container image, from any registry.")
        @Nullable
        String image;

        @Option(
                names = "--path",
                paramLabel = "DIR",
                description = "Folder with source code, a static site or a Dockerfile.")
        @Nullable
        Path path;

        @Option(
                names = "--git",
                paramLabel = "URL[#REF[:DIR]]",
                description = "Git repository to build, with an optional branch, tag or commit, and a folder in it.")
        @Nullable
        String git;
    }

    public Deploy(Session session) {
        this.session = session;
    }

    @CommandLine.Spec
    void groupHelp(CommandLine.Model.CommandSpec spec) {
        spec.usageMessage()
                .sectionMap()
                .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST, DeployHelp::options);
    }

    @Override
    public Integer call() {
        flags.mounts.files = files.stream()
                .filter(text -> text.matches("[^:]+:/(?!/).*") && !Files.exists(Path.of(text)))
                .toList();
        List<Path> manifests = files.stream()
                .filter(text -> !flags.mounts.files.contains(text))
                .map(Path::of)
                .toList();
        Optional<BuildSource> sources = sources();
        if (!manifests.isEmpty() && (source.image != null || sources.isPresent())) {
            throw usage(
                    "--image, --path, --git and manifests (-f) are mutually exclusive.",
                    "for a file in the containers: --file " + manifests.getLast() + ":/PATH");
        }
        if (sources.isEmpty() && !build.isEmpty()) {
            throw usage("Build flags require source code.", "--path DIR or --git URL");
        }
        if (manifests.isEmpty()) {
            fileFlags.refuseComposeFlags();
            flags.fileVariables =
                    EnvFiles.read(fileFlags.absoluteEnvFiles(), Path.of("").toAbsolutePath(), new DiskTree());
        }
        DeployReport report = new DeployReport(session.console(), output.format(), dryRun);
        if (place.check(!manifests.isEmpty())) {
            place.deploy(
                    session,
                    project.name(session),
                    name(sources),
                    flags,
                    report,
                    zone -> one(zone, sources).applications().getFirst());
        } else if (manifests.isEmpty()) {
            report.print(one(place.zone.apply(session), sources));
        } else if (flags.isEmpty()) {
            report.print(run(place.zone.apply(session), _ -> fromFiles(manifests)));
        } else {
            throw usage(
                    "-f describes the whole application, so it cannot be combined with flags that change it.",
                    "change the manifest");
        }
        return 0;
    }

    private Optional<BuildSource> sources() {
        String name = given.value();
        if (name != null && name.matches("(?s).*(://|@.*:).*")) {
            throw usage(
                    "NAME is an address.", "statemesh deploy --git URL"); // Do not echo it: it may contain a password.
        }
        if (name != null && namesFolder(name)) {
            if (source.image != null || source.path != null || source.git != null) {
                throw usage(
                        "NAME is the folder '" + name + "', which cannot be combined with --image, --path or --git.",
                        "statemesh deploy NAME --path " + name);
            }
            return Optional.of(LocalFolder.of(Path.of(name)));
        }
        return source.git != null
                ? Optional.of(new BuildSource.Git(GitAddress.parse(source.git)))
                : Optional.ofNullable(source.path).map(LocalFolder::of);
    }

    /** Whether NAME is a path. No valid application name looks like one. */
    private static boolean namesFolder(String name) {
        return name.equals(".") || name.equals("..") || name.contains("/") || name.contains(File.separator);
    }

    private DeployResult one(Session zone, Optional<BuildSource> sources) {
        return run(zone, api -> {
            AppSettings settings =
                    place.restrict(flags.settings(api, project.name(session))).build();
            return sources.map(found -> DeployRequest.source(
                            name(sources),
                            found,
                            build.settings(session.environment().variables(), flags.site.singlePage),
                            settings))
                    .orElseGet(() -> DeployRequest.image(
                            name(sources), source.image, settings.plusPullSecrets(storeLogins(api, name(sources)))));
        });
    }

    private List<String> storeLogins(ApiClient api, String name) {
        GivenSecrets secrets = new GivenSecrets(new Applications(api, project.name(session)), name);
        List<String> names = RegistryLogin.place(build.logins(session), secrets);
        if (!dryRun) {
            secrets.write();
        }
        return names;
    }

    private DeployRequest fromFiles(List<Path> manifests) {
        LocalFiles read = LocalFiles.read(manifests, fileFlags.absoluteEnvFiles(), session.environment());
        if (!read.areCompose()) {
            fileFlags.refuseForManifests();
        }
        return DeployRequest.files(read, new FileSettings(given.value(), fileFlags.profiles, fileFlags.removeOrphans));
    }

    private DeployResult run(Session zone, Function<ApiClient, DeployRequest> request) {
        boolean forPeople = output.format() == Format.TABLE || output.format() == Format.WIDE;
        try (ApiClient api = zone.api()) {
            Deployer deployer = build.deployer(zone, api, project.name(session), dryRun && forPeople);
            DeployRequest complete = request.apply(api)
                    .with(new DeployOptions(onlyNew, wait.wanted(), wait.timeout(), losses.accepted()));
            if (dryRun) {
                return deployer.plan(complete);
            }
            DeployResult result = deployer.deploy(complete);
            DeployedSource.remember(new Applications(api, project.name(session)), complete, build, zone.console());
            return result;
        }
    }

    private String name(Optional<BuildSource> sources) {
        String name = given.value();
        if (sources.isPresent() && (name == null || namesFolder(name))) {
            name = sources.get().name();
        }
        if (name == null) {
            throw usage("NAME is missing.", "statemesh deploy . for this folder, or statemesh deploy NAME --image REF");
        }
        return name;
    }

    private static StateMeshException usage(String sentence, String next) {
        return new StateMeshException(CliErrors.USAGE, sentence, next);
    }
}
