// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Phase;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Authorship;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.application.RequiredSecrets;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.client.FirstWrite;
import net.statemesh.cli.manifest.Schema;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Deploys Applications: it validates all of them, writes them, prints the plan and waits for the rollouts. The
 * validation is the client's: the schema, {@link ApplicationValidation} and volume claims. The zone can still reject an
 * application, for example for a host that is taken, and earlier writes then stay. One thread uses an instance, for one
 * deploy.
 */
final class Deployment {
    private static final int MAX_SHOWN = 20;

    private final DeployContext context;
    private final Applications applications;
    private final DeployListener listener;
    private final DeployMode mode;
    private final DeployedImages images;
    private final IdentityHashMap<Ready, JsonNode> dryRuns = new IdentityHashMap<>();
    private @Nullable ZoneSettings zone;

    /**
     * A validated manifest.
     *
     * @param before the normalized spec of the existing application
     * @param whole whether the spec replaces the existing one. Otherwise, fields that other commands have set are kept.
     */
    private record Ready(String name, Optional<JsonNode> before, ObjectNode manifest, boolean whole) {}

    Deployment(DeployContext context, DeployMode mode) {
        this(context, mode, new DeployedImages(context));
    }

    /** @param images shared by the parts of a larger deploy */
    Deployment(DeployContext context, DeployMode mode, DeployedImages images) {
        this.context = context;
        this.applications = context.applications();
        this.listener = context.listener();
        this.mode = mode;
        this.images = images;
    }

    /**
     * Replaces the whole spec. If {@code before} is present, any change since then is a conflict.
     *
     * @param annotations are set in addition to those that the application has
     * @param prepare writes what the spec refers to; it runs after the validation, and not in a dry run
     */
    ApplicationResult replace(
            String name,
            Optional<JsonNode> before,
            ApplicationSpec spec,
            Map<String, String> annotations,
            Runnable prepare) {
        ObjectNode manifest = manifest(name, spec, before);
        annotations.forEach(
                (key, value) -> manifest.withObject("/metadata/annotations").put(key, value));
        Ready ready = ready(name, before, manifest, true);
        new QuotaCheck(applications, listener).require(Stream.of(manifest));
        NewStores stores = NewStores.of(applications, estimate(), List.of(manifest));
        new SpendCheck(applications, listener).require(stores, Stream.of(manifest), Set.of());
        if (!mode.dryRun()) {
            prepare.run();
        }
        return roll(List.of(ready), stores).getFirst();
    }

    List<ApplicationResult> fromManifests(List<ObjectNode> manifests) {
        List<Ready> ready = validated(manifests);
        new QuotaCheck(applications, listener).require(ready.stream().map(this::dryRun));
        NewStores stores = NewStores.of(applications, estimate(), manifests);
        new SpendCheck(applications, listener).require(stores, ready.stream().map(this::dryRun), Set.of());
        return roll(ready, stores);
    }

    /**
     * Deploys a part of a larger deploy. The caller prices the stores and checks the quota and the spend limit, because
     * only the sum of the parts has to fit.
     */
    List<ApplicationResult> fromPart(List<ObjectNode> manifests) {
        return roll(validated(manifests), new NewStores(estimate(), List.of()));
    }

    private List<Ready> validated(List<ObjectNode> manifests) {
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
        return ready;
    }

    /**
     * Replaces the whole spec. It retries a conflict from a status update, but fails if the spec was changed
     * concurrently.
     */
    ApplicationResult fromSpec(ApplicationView seen, ApplicationSpec spec) {
        AtomicReference<JsonNode> before = new AtomicReference<>(seen.object());
        return Conflicts.retryWhile(
                () -> {
                    JsonNode now = applications.find(seen.name()).object();
                    before.set(now);
                    return now.path("spec").equals(seen.object().path("spec"));
                },
                () -> replace(seen.name(), Optional.ofNullable(before.get()), spec, Map.of(), () -> {}));
    }

    private Ready ready(String name, Optional<JsonNode> before, ObjectNode manifest, boolean whole) {
        before.ifPresent(ManagedApplications::rejectChange);
        JsonNode spec = manifest.path("spec");
        List<Violation> violations = new ArrayList<>(Schema.ofApplications().check(spec));
        if (violations.isEmpty()) {
            violations.addAll(ApplicationValidation.check(name, Statuses.spec(manifest), zone(), HostOwners.UNKNOWN));
            violations.addAll(new VolumeClaims(applications.api(), applications.project())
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
        if (!whole) {
            checkImages(name, before, manifest);
        }
        FailoverCheck.require(before, manifest);
        before.ifPresent(object -> AppliedFields.keepOrigin(object, manifest));
        Ready ready = new Ready(name, before.map(Deployment::normalSpec), manifest, whole);
        if (mode.onlyNew() && before.isPresent() && plan(ready, dryRun(ready)).kind() == Plan.Kind.UPDATED) {
            throw taken(ApplicationView.of(before.get()));
        }
        before.ifPresent(object ->
                losses(name).require(Statuses.spec(object), () -> Statuses.spec(whole ? manifest : dryRun(ready))));
        return ready;
    }

    private void checkImages(String name, Optional<JsonNode> before, ObjectNode manifest) {
        ApplicationSpec spec = images.withMovedTags(before, Statuses.spec(manifest));
        spec.annotations()
                .forEach(
                        (key, value) -> manifest.withObject("/spec/annotations").put(key, value));
        DeclaredVolumes.require(name, spec, images.declared(before, spec));
    }

    /** Whether the manifest is valid by itself, so that it can be priced without a dry run. */
    boolean isWellFormed(JsonNode manifest) {
        return Schema.ofApplications().check(manifest.path("spec")).isEmpty()
                && ApplicationValidation.check(
                                manifest.at("/metadata/name").asText(),
                                Statuses.spec(manifest),
                                zone(),
                                HostOwners.UNKNOWN)
                        .isEmpty();
    }

    private LossCheck losses(String name) {
        return new LossCheck(applications, name, mode.accepted());
    }

    private CostEstimate estimate() {
        return new CostEstimate(applications.api(), applications.project());
    }

    /** Rebuilds the Applications that existed before, from their old specs and the status, which a write keeps. */
    private static List<JsonNode> replaced(List<Ready> all, List<JsonNode> written) {
        List<JsonNode> replaced = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            ObjectNode application = written.get(i).deepCopy();
            all.get(i).before().ifPresent(spec -> replaced.add(application.set("spec", spec)));
        }
        return replaced;
    }

    private List<ApplicationResult> roll(List<Ready> validated, NewStores stores) {
        CostEstimate cost = stores.cost();
        List<Ready> all = new ArrayList<>(validated);
        // A dry run has not written the Secrets that the deploy itself creates.
        if (!mode.dryRun()) {
            all.forEach(this::requireSecrets);
        }
        List<JsonNode> written = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            try {
                written.add(mode.dryRun() ? dryRun(all.get(i)) : write(all.get(i), false));
            } catch (StateMeshException e) {
                all.set(i, overtaken(all.get(i), e));
                written.add(write(all.get(i), false));
            }
            Ready ready = all.get(i);
            // Print the plan only after the write, which may be rejected or retried.
            Plan plan = plan(ready, written.getLast());
            listener.progress(ready.name() + "  project " + applications.project() + "  "
                    + (mode.dryRun() ? "would be " : "") + plan.kind().name().toLowerCase(Locale.ROOT));
            plan.changes().forEach(line -> listener.progress("    " + line));
            cost.line(resultingSpec(ready, written.getLast())).ifPresent(line -> listener.progress("    " + line));
            ready.before().stream()
                    .flatMap(before -> losses(ready.name())
                            .notes(
                                    Statuses.bind(before, ApplicationSpec.class),
                                    resultingSpec(ready, written.getLast()))
                            .stream())
                    .forEach(listener::progress);
        }
        stores.show(listener);
        cost.admittedBalanceLine(
                        replaced(all, written),
                        Stream.concat(written.stream(), stores.asApplications()).toList())
                .ifPresent(listener::progress);
        List<ApplicationResult> outcomes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            outcomes.add(outcome(all.get(i), written.get(i), cost, i == 0 ? stores.hourlyMicros() : Map.of()));
        }
        return outcomes;
    }

    /**
     * Validates a manifest again if another client has created its application first, and otherwise throws the failure.
     * A whole spec depends on what was read, so the caller has to compute it again.
     */
    private Ready overtaken(Ready ready, StateMeshException failure) {
        if (!Conflicts.isConflict(failure) || ready.whole() || ready.before().isPresent() || mode.dryRun()) {
            throw failure;
        }
        JsonNode created = existing(ready.name()).orElseThrow(() -> failure);
        return ready(ready.name(), Optional.of(created), ready.manifest(), false);
    }

    private void requireSecrets(Ready ready) {
        if (ready.before().filter(spec -> !spec.path("volumes").isEmpty()).isEmpty()) {
            return;
        }
        JsonNode next = ready.whole() ? ready.manifest() : dryRun(ready);
        if (plan(ready, next).kind() == Plan.Kind.UPDATED) {
            RequiredSecrets.require(applications.api(), applications.find(ready.name()), Statuses.spec(next));
        }
    }

    /** The checks and the plan share one request. */
    private JsonNode dryRun(Ready ready) {
        return dryRuns.computeIfAbsent(ready, _ -> write(ready, true));
    }

    /**
     * Server-side apply keeps fields that other commands have set, so a whole spec may need a patch that removes them.
     */
    private JsonNode write(Ready ready, boolean dryRun) {
        String path = ApiPaths.application(applications.project(), ready.name());
        Authorship.sign(ready.manifest(), applications.api());
        if (!dryRun && ready.before().isEmpty()) {
            return FirstWrite.create(
                    applications.api(), ApiPaths.applications(applications.project()), ready.manifest());
        }
        JsonNode applied = applications.api().apply(path, withConsent(ready, ready.manifest()), dryRun);
        if (dryRun || !ready.whole()) {
            return applied;
        }
        ObjectNode rest = AppliedFields.difference(normalSpec(applied), normalSpec(ready.manifest()));
        return rest.isEmpty()
                ? applied
                : applications
                        .api()
                        .mergePatch(path, withConsent(ready, Json.object().set("spec", rest)));
    }

    private ObjectNode withConsent(Ready ready, ObjectNode write) {
        return ready.before()
                .map(before -> losses(ready.name())
                        .withConsent(
                                write, Statuses.bind(before, ApplicationSpec.class), Statuses.spec(ready.manifest())))
                .orElse(write);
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

    private ApplicationResult outcome(Ready ready, JsonNode written, CostEstimate cost, Map<String, Long> stores) {
        ready.manifest()
                .withObject("/metadata")
                .remove(List.of("resourceVersion", "uid")); // They apply to this attempt only.
        Authorship.unsign(ready.manifest());
        ApplicationView view = ApplicationView.of(retriedIfFailed(ready, written));
        if (mode.waits() && !mode.dryRun()) {
            long started = System.nanoTime();
            view = new RolloutWait(context, mode, ready.whole()).await(view, 0);
            context.awaitUrl(view, mode.timeout());
            String seconds = String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - started) / 1e9);
            listener.done(
                    view.phaseOrPending().toLowerCase(Locale.ROOT) + "  " + view.ready() + " replicas  " + seconds);
        }
        return new ApplicationResult(
                view,
                plan(ready, written),
                ready.manifest(),
                null,
                cost.hourlyMicros(mode.dryRun() ? resultingSpec(ready, written) : Statuses.spec(view.object())),
                stores);
    }

    /** The cause of a failure can lie outside the spec, so deploying the same spec again starts a new attempt. */
    private JsonNode retriedIfFailed(Ready ready, JsonNode written) {
        if (mode.dryRun()
                || Statuses.status(written).phase() != Phase.FAILED
                || plan(ready, written).kind() != Plan.Kind.UNCHANGED) {
            return written;
        }
        listener.progress("    its last attempt has failed, so it starts again");
        ObjectNode patch = Json.object();
        patch.putObject("spec").put("restartNonce", Instant.now().toString());
        Authorship.sign(patch, applications.api());
        return applications.api().mergePatch(ApiPaths.application(applications.project(), ready.name()), patch);
    }

    private Optional<JsonNode> existing(String name) {
        checkName(name);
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

    void checkName(String name) {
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
            known = ZoneLookup.settings(applications.api());
            zone = known;
        }
        return known;
    }

    /** Builds the manifest with the existing resourceVersion, so that a concurrent change is a conflict. */
    private ObjectNode manifest(String name, ApplicationSpec spec, Optional<JsonNode> before) {
        ObjectNode manifest = Json.object();
        manifest.put("apiVersion", ApiGroup.API_VERSION);
        manifest.put("kind", "Application");
        manifest.putObject("metadata").put("name", name).put("namespace", applications.project());
        manifest.set("spec", Statuses.tree(spec));
        before.ifPresent(object -> {
            manifest.withObject("/metadata").set("resourceVersion", object.at("/metadata/resourceVersion"));
            // Without the UID, the write would recreate an application that has just been deleted.
            manifest.withObject("/metadata").set("uid", object.at("/metadata/uid"));
            AppliedFields.keepMetadata(object, manifest);
        });
        return manifest;
    }
}
