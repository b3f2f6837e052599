// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Priority;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.validation.ProjectValidation;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.manifest.Schema;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.access.PrimaryOwner;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code projects create} creates a project, or updates the given settings of an existing one. */
@Command(mixinStandardHelpOptions = true)
public final class CreateProject implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Project name: a-z, 0-9 and -, at most 63 characters.")
    private String name = "";

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "Node profile for the project's workloads: ${COMPLETION-CANDIDATES}.")
    private @Nullable Profile profile;

    @Option(names = "--owner", paramLabel = "USER", description = "User name or wallet address of the project's owner.")
    private @Nullable String owner;

    @Option(names = "--cpu", paramLabel = "CORES", description = "Quota: sum of CPU requests.")
    private @Nullable String cpu;

    @Option(names = "--memory", paramLabel = "BYTES", description = "Quota: sum of memory requests.")
    private @Nullable String memory;

    @Mixin
    private final DiskQuotaOptions disks = new DiskQuotaOptions();

    @Option(names = "--pods", paramLabel = "N", description = "Quota: number of pods.")
    private @Nullable Integer pods;

    @Option(names = "--applications", paramLabel = "N", description = "Quota: number of applications.")
    private @Nullable Integer applications;

    @Option(
            names = "--bandwidth",
            paramLabel = "BITS",
            description = "Bandwidth limit of each pod in each direction, in bits per second, such as 100M.")
    private @Nullable String bandwidth;

    @Option(
            names = "--highest-priority",
            paramLabel = "PRIORITY",
            description =
                    "Highest priority that its applications can request: Low, Normal (default) or High, which can preempt other pods.")
    private @Nullable Priority highestPriority;

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            description = "Isolation of new pods from their nodes: none, auto (default), user-namespace or sandbox.")
    private @Nullable String isolation;

    @Option(names = "--new", description = "Fail if the project already exists.")
    private boolean onlyNew;

    @Option(
            names = "--reuse-name",
            description =
                    "Accept the name of another owner's deleted project, and with it that project's cached images.")
    private boolean reuseName;

    @Option(names = "--use", description = "Make it the current project.")
    private boolean use;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public CreateProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ObjectNode manifest = manifest();
        validate(manifest);
        try (ApiClient api = session.api()) {
            Optional<SelfServiceProjects> selfService =
                    manifest.path("spec").isEmpty() && disks.given().isEmpty()
                            ? SelfServiceProjects.find(session, api)
                            : Optional.empty();
            if (selfService.isPresent()) {
                JsonNode created = selfService.get().create(name);
                name = ListProjects.name(created);
                session.console().done("created  project " + name);
                session.console()
                        .progress(
                                "  If the zone has billing, link your wallet before you deploy: statemesh bill link --key FILE --project "
                                        + name);
                return finish(created);
            }
            boolean there = api.find(ApiPaths.project(name)).isPresent();
            if (reuseName) {
                manifest.withObject("/metadata/annotations").put(DeletedProjects.REUSE, "true");
            } else if (!there) {
                Projects.requireNotRetired(api, name, owner);
            }
            JsonNode written;
            if (!there || onlyNew) {
                written = api.create(ApiPaths.projects(), manifest);
                if (owner != null) {
                    new PrimaryOwner(api, name)
                            .awaitIfUnknown(owner)
                            .ifPresent(warning -> session.console().progress("  ! " + warning));
                }
            } else if (owner == null) {
                written = api.mergePatch(ApiPaths.project(name), Json.object().set("spec", manifest.get("spec")));
            } else {
                Operation<JsonNode> change = new PrimaryOwner(api, name).replace(owner, manifest.withObject("/spec"));
                if (!confirmation.despite(session, change.plan())) {
                    return 1;
                }
                written = change.run(session.console());
            }
            if (!disks.removals().isEmpty()) {
                // The master would fill in a limit that is removed before it has seen the project.
                new ProjectWait(api).ready(name, wait.timeout());
                written = api.mergePatch(ApiPaths.project(name), disks.removals());
            }
            if (wait.wanted()) {
                written = new ProjectWait(api).ready(name, wait.timeout());
            }
            session.console().done((there ? "updated  " : "created  ") + "project " + name);
            if (isolation != null) {
                IsolationWarning.of(api, isolation(isolation))
                        .ifPresent(warning -> session.console().progress("  ! " + warning));
            }
            return finish(written);
        }
    }

    private int finish(JsonNode written) {
        if (use) {
            ZoneContext.useProject(session.environment().home(), name);
            session.console().done("current  project " + name);
        }
        if (output.format().isDocument()) {
            session.console().result(Documents.text(ListProjects.document(written), output.format()));
        }
        return 0;
    }

    private ObjectNode manifest() {
        ObjectNode manifest = Json.object();
        manifest.put("apiVersion", ApiGroup.API_VERSION).put("kind", "Project");
        manifest.putObject("metadata").put("name", name);
        ObjectNode spec = manifest.putObject("spec");
        if (profile != null) {
            spec.put("profile", profile.name().toUpperCase(Locale.ROOT));
        }
        if (highestPriority != null) {
            spec.put("highestPriority", highestPriority.label());
        }
        if (owner != null) {
            spec.put("owner", owner);
        }
        if (isolation != null) {
            spec.set("isolation", Json.tree(isolation(isolation)));
        }
        ObjectNode quota = Json.object();
        if (cpu != null) {
            quota.put("cpu", cpu);
        }
        if (memory != null) {
            quota.put("memory", memory);
        }
        quota.setAll(disks.limits());
        if (pods != null) {
            quota.put("pods", pods);
        }
        if (applications != null) {
            quota.put("applications", applications);
        }
        if (bandwidth != null) {
            quota.put("bandwidth", bandwidth);
        }
        if (!quota.isEmpty()) {
            spec.set("quota", quota);
        }
        return manifest;
    }

    private static ProjectIsolation isolation(String word) {
        return Stream.of(ProjectIsolation.values())
                .filter(level -> level.name().replace('_', '-').equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        CliErrors.USAGE,
                        "--isolation is '" + word + "', but must be none, auto, user-namespace or sandbox.",
                        "statemesh projects create --help"));
    }

    private void validate(ObjectNode manifest) {
        List<Violation> wrong = new ArrayList<>();
        if (!Hostnames.isDnsLabel(name)) {
            wrong.add(new Violation("NAME", name, "a DNS label (a-z, 0-9 and -; at most 63)"));
        }
        requireValid(manifest, wrong, "create");
    }

    static void requireValid(ObjectNode manifest, List<Violation> known, String command) {
        List<Violation> wrong = new ArrayList<>(known);
        wrong.addAll(Schema.ofProjects().check(manifest.get("spec")));
        if (wrong.isEmpty()) {
            wrong.addAll(
                    ProjectValidation.check(Json.standard().convertValue(manifest.get("spec"), ProjectSpec.class)));
        }
        if (!wrong.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    wrong.getFirst().sentence() + ".",
                    wrong.stream().skip(1).map(Violation::sentence).toList(),
                    List.of("statemesh projects " + command + " --help"));
        }
    }
}
