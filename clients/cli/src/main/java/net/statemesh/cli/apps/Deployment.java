// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.LostGuards;
import net.statemesh.api.application.Phase;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.manifest.Schema;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.prices.CostEstimate;
import net.statemesh.cli.url.FirstAnswer;
import net.statemesh.cli.volumes.ProjectVolumes;
import net.statemesh.images.StaticSite;
import org.jspecify.annotations.Nullable;

/** Plan, validate, write, wait: the steps of a deploy. Nothing is written before everything is validated. */
final class Deployment {
    private static final int MAX_SHOWN = 20;

    /** Each concurrent change causes several conflicts, because the master then updates the status. */
    private static final int MAX_ATTEMPTS = 40;

    private final Applications applications;
    private final Console console;
    private final FirstAnswer firstAnswer;
    private final Mode mode;
    private final ImageVolumeWarnings imageVolumes;
    private @Nullable ZoneSettings zone;

    /**
     * How to go about it.
     *
     * @param onlyNew an application that exists and is another is an error
     * @param dryRun nothing is changed
     */
    record Mode(boolean onlyNew, boolean dryRun, boolean waits, Duration timeout) {}

    /**
     * What came of one application.
     *
     * @param build how its image was made of sources; null where it was not
     * @param maxHourlyMicros null in a zone without billing
     */
    record Outcome(
            ApplicationView view,
            Plan.Kind change,
            ObjectNode manifest,
            @Nullable ObjectNode build,
            @Nullable Long maxHourlyMicros) {

        ObjectNode document() {
            ObjectNode document = view.document();
            document.put("change", change.name().toLowerCase(Locale.ROOT));
            if (maxHourlyMicros != null) {
                document.put("maxHourlyMicros", maxHourlyMicros);
            }
            return build == null ? document : document.set("build", build);
        }
    }

    /**
     * A validated manifest.
     *
     * @param before the normalized spec of the existing application
     * @param whole whether the spec replaces the existing one. Otherwise, fields that other commands have set are kept.
     */
    private record Ready(String name, Optional<JsonNode> before, ObjectNode manifest, boolean whole) {}

    Deployment(Applications applications, Console console, FirstAnswer firstAnswer, Mode mode) {
        this.applications = applications;
        this.console = console;
        this.firstAnswer = firstAnswer;
        this.mode = mode;
        this.imageVolumes = new ImageVolumeWarnings(applications, console);
    }

    /** On top of what is there when the image is; where somebody changes it in that moment, on top of that. */
    Outcome fromFlags(String name, Deploy.Source source, DeployFlags flags) {
        nameIsValid(name);
        Optional<SourceBuild.Result> built =
                Optional.ofNullable(source.build).map(build -> build.run(target(name, flags), mode.dryRun(), console));
        built.ifPresent(result -> port(flags, result.port(), name));

        for (int attempt = 1; ; attempt++) {
            Optional<JsonNode> before = applications.byName(name);
            before.ifPresent(VmOwnership::rejectChange);
            String image = built.map(SourceBuild.Result::image)
                    .or(() -> Optional.ofNullable(source.image))
                    .or(() -> before.map(object ->
                            Statuses.spec(object).containers().getFirst().image()))
                    .orElseThrow(() -> needsSource(name));
            GivenSecrets secrets = new GivenSecrets(applications, name);
            ApplicationSpec changed = flags.withFileVariables(
                    SpecChange.apply(name, before.map(Statuses::spec), image, flags), secrets::place);
            ApplicationSpec spec = flags.mounts.change(
                    built.map(result -> result.complete(changed, flags)).orElse(changed), secrets::place);
            built.ifPresent(result -> imageVolumes.ofBuild(name, result.volumes(), spec));
            try {
                Ready ready = ready(name, before, manifest(name, spec, before), true);
                if (!mode.dryRun()) {
                    secrets.write();
                }
                Outcome outcome = roll(List.of(ready)).getFirst();
                return new Outcome(
                        outcome.view(),
                        outcome.change(),
                        outcome.manifest(),
                        built.map(SourceBuild.Result::plan).orElse(null),
                        outcome.maxHourlyMicros());
            } catch (StateMeshException e) {
                if (before.isEmpty()
                        || attempt == MAX_ATTEMPTS
                        || !e.code().equals(ClientErrors.CONFLICT)
                        || mode.onlyNew()) {
                    throw e;
                }
            }
        }
    }

    private SourceBuild.Target target(String name, DeployFlags flags) {
        Optional<ApplicationSpec> before = applications.byName(name).map(Statuses::spec);
        boolean hasUrl = flags.port != null
                || before.filter(spec -> !spec.entrypoints().isEmpty()).isPresent();
        return new SourceBuild.Target(
                applications, name, SpecChange.port(before, flags).orElse(null), hasUrl);
    }

    private static StateMeshException needsSource(String name) {
        return new StateMeshException(
                CliErrors.USAGE,
                "'" + name + "' does not exist yet, so it needs --image, --path or -f.",
                List.of(),
                List.of(
                        "statemesh apps deploy " + name + " --image REF --port 8080",
                        "statemesh apps deploy " + name + " --path DIR"));
    }

    List<Outcome> fromManifests(List<ObjectNode> manifests) {
        List<Ready> ready = new ArrayList<>();
        for (ObjectNode manifest : manifests) {
            String name = manifest.at("/metadata/name").asText();
            String namespace = manifest.at("/metadata/namespace").asText(applications.project());
            if (!namespace.equals(applications.project())) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "'" + name + "' belongs to project '" + namespace + "', but the command works in '"
                                + applications.project() + "'.",
                        List.of(),
                        List.of("--project " + namespace));
            }
            ready.add(ready(name, existing(name), manifest, false));
        }
        return roll(ready);
    }

    /** The whole spec, if nobody changes it meanwhile; what the zone writes about the application's state is in nobody's way. */
    Outcome fromSpec(ApplicationView seen, ApplicationSpec spec) {
        JsonNode before = seen.object();
        for (int attempt = 1; ; attempt++) {
            try {
                return roll(List.of(ready(
                                seen.name(),
                                Optional.of(before),
                                manifest(seen.name(), spec, Optional.of(before)),
                                true)))
                        .getFirst();
            } catch (StateMeshException e) {
                if (attempt == MAX_ATTEMPTS || !e.code().equals(ClientErrors.CONFLICT)) {
                    throw e;
                }
                JsonNode now = applications.find(seen.name()).object();
                if (!now.path("spec").equals(before.path("spec"))) {
                    throw e;
                }
                before = now;
            }
        }
    }

    static ArrayNode documents(List<Outcome> outcomes) {
        ArrayNode array = new ObjectMapper().createArrayNode();
        outcomes.forEach(outcome -> array.add(outcome.document()));
        return array;
    }

    private Ready ready(String name, Optional<JsonNode> before, ObjectNode manifest, boolean whole) {
        JsonNode spec = manifest.path("spec");
        List<Violation> violations = new ArrayList<>(Schema.ofApplications().check(spec));
        if (violations.isEmpty()) {
            violations.addAll(ApplicationValidation.check(name, Statuses.spec(manifest), zone(), HostOwners.UNKNOWN));
            violations.addAll(new ProjectVolumes(applications.api(), applications.project())
                    .check(name, Statuses.spec(manifest).volumes()));
        }
        if (!violations.isEmpty()) {
            throw new StateMeshException(
                    RolloutErrors.NOT_ACCEPTED,
                    "'" + name + "' cannot be accepted: " + Words.count(violations.size(), "mistake") + ".",
                    violations.stream()
                            .map(Violation::sentence)
                            .limit(MAX_SHOWN)
                            .toList(),
                    List.of("statemesh apps deploy --help"));
        }
        before.ifPresent(object -> AppliedFields.keepStack(object, manifest));
        Ready ready = new Ready(name, before.map(Deployment::normalSpec), manifest, whole);
        if (mode.onlyNew()
                && before.isPresent()
                && plan(ready, write(ready, true)).kind() == Plan.Kind.UPDATED) {
            throw taken(ApplicationView.of(before.get()));
        }
        return ready;
    }

    private List<Outcome> roll(List<Ready> all) {
        CostEstimate cost = new CostEstimate(applications.api(), applications.project());
        List<JsonNode> written = new ArrayList<>();
        for (Ready ready : all) {
            written.add(write(ready, mode.dryRun()));
            // only now: a write may be refused, or tried again
            Plan plan = plan(ready, written.getLast());
            console.progress(ready.name() + "  project " + applications.project() + "  "
                    + (mode.dryRun() ? "would be " : "") + plan.kind().name().toLowerCase(Locale.ROOT));
            plan.changes().forEach(line -> console.progress("    " + line));
            cost.line(resultingSpec(ready, written.getLast())).ifPresent(line -> console.progress("    " + line));
            ready.before()
                    .ifPresent(
                            before -> warnOfLostGuards(before, ready.whole() ? ready.manifest() : written.getLast()));
        }
        List<ApplicationSpec> replaced = all.stream()
                .flatMap(ready -> ready.before().stream())
                .map(spec -> Statuses.spec(JsonNodeFactory.instance.objectNode().set("spec", spec)))
                .toList();
        cost.balanceLine(replaced, written.stream().map(Statuses::spec).toList())
                .ifPresent(console::progress);
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            outcomes.add(outcome(all.get(i), written.get(i), cost));
        }
        return outcomes;
    }

    private void warnOfLostGuards(JsonNode specBefore, JsonNode application) {
        ApplicationSpec before =
                Statuses.spec(JsonNodeFactory.instance.objectNode().set("spec", specBefore));
        for (String path : LostGuards.between(
                before.entrypoints(), Statuses.spec(application).entrypoints())) {
            console.progress("  ! This change removes the guard of " + path
                    + ", so that it needs no password, client certificate or allowed address.");
        }
    }

    /** Server-side apply keeps fields that other commands have set, so a whole spec may need a patch that removes them. */
    private JsonNode write(Ready ready, boolean dryRun) {
        String path = ApiPaths.application(applications.project(), ready.name());
        Authorship.sign(ready.manifest(), applications.api());
        JsonNode applied = applications.api().apply(path, ready.manifest(), dryRun);
        if (dryRun || !ready.whole() || ready.before().isEmpty()) {
            return applied;
        }
        ObjectNode rest = AppliedFields.difference(normalSpec(applied), normalSpec(ready.manifest()));
        return rest.isEmpty()
                ? applied
                : applications
                        .api()
                        .mergePatch(path, JsonNodeFactory.instance.objectNode().set("spec", rest));
    }

    /** Only the API server knows what a manifest removes, so the plan is read from its response. */
    private static Plan plan(Ready ready, JsonNode written) {
        return Plan.between(ready.before(), normalSpec(ready.whole() ? ready.manifest() : written));
    }

    private static JsonNode normalSpec(JsonNode object) {
        return Statuses.tree(Statuses.spec(object));
    }

    private static ApplicationSpec resultingSpec(Ready ready, JsonNode written) {
        return Statuses.spec(ready.whole() ? ready.manifest() : written);
    }

    private Outcome outcome(Ready ready, JsonNode written, CostEstimate cost) {
        ready.manifest().withObject("/metadata").remove("resourceVersion"); // of this attempt only
        Authorship.unsign(ready.manifest());
        ApplicationView view = ApplicationView.of(written);
        if (mode.waits() && !mode.dryRun()) {
            long started = System.nanoTime();
            Phase wanted = view.wantedReplicas() == 0 ? Phase.STOPPED : Phase.SERVING;
            view = new Rollout(applications, console)
                    .await(ready.name(), written.at("/metadata/generation").asLong(), wanted, mode.timeout());
            UrlCheck.await(firstAnswer, view, console, mode.timeout());
            imageVolumes.ofReplicas(view);
            String seconds = String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - started) / 1e9);
            console.done(
                    view.phaseOrPending().toLowerCase(Locale.ROOT) + "  " + view.ready() + " replicas  " + seconds);
        }
        return new Outcome(
                view,
                plan(ready, written).kind(),
                ready.manifest(),
                null,
                cost.hourlyMicros(resultingSpec(ready, written)));
    }

    private Optional<JsonNode> existing(String name) {
        nameIsValid(name);
        return applications.byName(name);
    }

    private StateMeshException taken(ApplicationView there) {
        return new StateMeshException(
                ClientErrors.CONFLICT,
                "The name '" + there.name() + "' is taken in project '" + applications.project() + "'.",
                List.of(there.phaseOrPending() + ", image " + there.image() + ", " + there.url()),
                List.of(
                        "another name",
                        "statemesh apps deploy " + there.name() + " to update it",
                        "statemesh apps delete " + there.name()));
    }

    private void nameIsValid(String name) {
        List<Violation> wrong = ApplicationValidation.check(name, emptySpec(), zone(), HostOwners.UNKNOWN).stream()
                .filter(violation -> violation.field().equals("metadata.name"))
                .toList();
        if (!wrong.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "NAME is '" + name + "': the accepted value is "
                            + wrong.getFirst().accepted() + ".",
                    List.of(),
                    List.of());
        }
    }

    private static ApplicationSpec emptySpec() {
        return ApplicationSpec.of().build();
    }

    private ZoneSettings zone() {
        ZoneSettings known = zone;
        if (known == null) {
            known = Zone.settings(applications.api());
            zone = known;
        }
        return known;
    }

    private static void port(DeployFlags flags, int listensOn, String name) {
        if (listensOn == 0) {
            return;
        }
        if (flags.port != null && flags.port != listensOn) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--port is '" + flags.port + "': a static site uses port " + StaticSite.PORT + ".",
                    List.of(),
                    List.of("statemesh apps deploy " + name + " --path DIR"));
        }
        flags.port = listensOn;
    }

    /** With the resource version of the existing object, so that a concurrent change is a conflict. */
    private ObjectNode manifest(String name, ApplicationSpec spec, Optional<JsonNode> before) {
        ObjectNode manifest = new ObjectMapper().createObjectNode();
        manifest.put("apiVersion", ApiGroup.API_VERSION);
        manifest.put("kind", "Application");
        manifest.putObject("metadata").put("name", name).put("namespace", applications.project());
        manifest.set("spec", Statuses.tree(spec));
        before.ifPresent(object -> {
            manifest.withObject("/metadata").set("resourceVersion", object.at("/metadata/resourceVersion"));
            AppliedFields.keepMetadata(object, manifest);
        });
        return manifest;
    }
}
