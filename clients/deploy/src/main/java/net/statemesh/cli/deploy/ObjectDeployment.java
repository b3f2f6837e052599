// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.Progress;
import net.statemesh.cli.operation.DeployListener;
import org.jspecify.annotations.Nullable;

/**
 * Deploys Applications together with other objects. One thread calls {@link #check} with all manifests, {@link #write}
 * for each, and then {@link #finish}. An object that depends on another new one may be fully validated only when it is
 * written. A failure does not undo earlier writes.
 */
final class ObjectDeployment {
    private final DeployContext context;
    private final DeployListener listener;
    private final Applications applications;
    private final DeployMode mode;
    private final ObjectWrites writes;
    private final DeployedImages images;
    private final RolloutWait rollouts;
    private final Map<String, ObjectChange> checked = new HashMap<>();
    private final Map<String, Runnable> waits = new LinkedHashMap<>();
    private final Map<String, ApplicationResult> outcomes = new LinkedHashMap<>();
    private final List<ObjectChange> written = new ArrayList<>();
    private final List<String> unpriced = new ArrayList<>();
    private @Nullable NewStores stores;

    /** {@link RolloutWait} describes {@code addsVolumes}. */
    ObjectDeployment(DeployContext context, DeployMode mode, DeployedImages images, boolean addsVolumes) {
        this.context = context;
        this.listener = context.listener();
        this.applications = context.applications();
        this.mode = mode;
        this.writes = new ObjectWrites(applications);
        this.images = images;
        this.rollouts = new RolloutWait(context, mode, addsVolumes);
    }

    /**
     * Checks the manifests with dry runs, and against the quota and the spend limit. Throws if any check fails.
     *
     * @param removedLast the names of the applications that the caller deletes after {@link #finish}
     */
    void check(List<Manifest> manifests, BiPredicate<JsonNode, Manifest> replaces, Set<String> removedLast) {
        // A deploy that waits deletes them only after its rollouts, so they free no quota or budget for it.
        Set<String> removed = mode.waits() ? Set.of() : removedLast;
        for (ObjectChange write : writes.check(
                manifests.stream().filter(each -> !each.isApplication()).toList(), replaces)) {
            if (mode.onlyNew() && write.change() == Plan.Kind.UPDATED) {
                throw new StateMeshException(
                        ClientErrors.CONFLICT,
                        "The name of " + write.manifest() + " is taken.",
                        "leave --new out to update it");
            }
            checked.put(key(write.manifest()), write);
        }
        List<ObjectNode> checkable = manifests.stream()
                .filter(each -> each.isApplication() && !needsWhatIsNew(each))
                .map(each -> each.object().deepCopy())
                .toList();
        Deployment dryRun = deployment(context.silent(), true);
        List<JsonNode> planned = dryRun.fromPart(checkable).stream()
                .map(each -> each.view().object())
                .toList();
        // A Project can change the quota, and an application that is not planned can release some of it.
        if (manifests.stream()
                .noneMatch(each -> each.kind().equals("Project") || (each.isApplication() && needsWhatIsNew(each)))) {
            new QuotaCheck(applications, listener).require(planned.stream(), removed);
        }
        List<JsonNode> wanted = Stream.concat(
                        planned.stream(),
                        manifests.stream()
                                .filter(each -> each.isApplication() && needsWhatIsNew(each))
                                .map(Manifest::object)
                                .filter(dryRun::isWellFormed))
                .toList();
        Stream<JsonNode> created = checked.values().stream()
                .filter(write -> write.change() == Plan.Kind.CREATED && write.checked())
                .map(write -> write.manifest().object());
        stores = NewStores.of(
                applications,
                new CostEstimate(applications.api(), applications.project()),
                Stream.concat(wanted.stream(), created).toList());
        new SpendCheck(applications, listener).require(stores, wanted.stream(), removed);
    }

    /** Whether the application needs a project or volume from this deploy, which a dry run does not create. */
    private boolean needsWhatIsNew(Manifest application) {
        List<String> claims = VolumeClaims.namedBy(application.object());
        return checked.values().stream()
                .filter(write -> write.change() == Plan.Kind.CREATED)
                .map(ObjectChange::manifest)
                .anyMatch(made -> made.kind().equals("Project")
                        ? made.name().equals(applications.project())
                        : made.kind().equals("PersistentVolumeClaim") && claims.contains(made.name()));
    }

    /**
     * Writes an object and registers its wait. A CRD or Project is awaited at once. A dry run only prints the change.
     */
    void write(Manifest manifest, int toleratedRestarts) {
        if (manifest.isApplication() && mode.dryRun() && needsWhatIsNew(manifest)) {
            listener.progress(manifest.name() + "  would be written" + ObjectWrites.UNCHECKED);
            unpriced.add(manifest.name());
            return;
        }
        if (manifest.isApplication()) {
            ApplicationResult outcome = deployment(context, mode.dryRun())
                    .fromPart(List.of(manifest.object()))
                    .getFirst();
            outcomes.put(manifest.name(), outcome);
            waits.put(key(manifest), () -> outcomes.put(manifest.name(), served(outcome, toleratedRestarts)));
            return;
        }
        ObjectChange write = checked.get(key(manifest));
        if (write == null || written.contains(write)) {
            return; // The same object was given twice.
        }
        boolean neededAtOnce = manifest.kind().matches("CustomResourceDefinition|Project");
        if (!mode.dryRun()) {
            ObjectRollout rollout = new ObjectRollout(applications.api(), listener, write);
            writes.write(write, mode.onlyNew());
            if (neededAtOnce || Progress.hasPods(manifest)) {
                waits.put(key(manifest), () -> rollout.await(mode.timeout()));
            }
        }
        written.add(write);
        if (Progress.hasPods(manifest) || manifest.kind().equals("VirtualMachine")) {
            unpriced.add(manifest.name());
        }
        listener.progress(write.line(mode.dryRun()));
        if (neededAtOnce) {
            await(manifest);
        }
    }

    /** Starts the application's one-off run. Waiting for the application then means waiting for that run. */
    void runOnce(Manifest application) {
        if (mode.dryRun()) {
            listener.progress(application.name() + "  would run once, unless it has completed as it is");
            return;
        }
        ApplicationView stopped = rollouts.await(
                Objects.requireNonNull(outcomes.get(application.name())).view(), 0);
        OneOffRun run = OneOffRun.of(applications, stopped);
        waits.put(key(application), () -> run.await(mode.timeout(), listener));
    }

    /**
     * Waits until an object is ready or has completed, even with {@code --no-wait}, because another object needs it.
     */
    void await(Manifest manifest) {
        Runnable wait = waits.remove(key(manifest));
        if (wait != null && !mode.dryRun()) {
            wait.run();
        }
    }

    /** Shows the price of new stores, and waits for the remaining objects if the mode asks for that. */
    void finish() {
        Objects.requireNonNull(stores).show(listener);
        if (mode.waits() && !mode.dryRun()) {
            waits.values().forEach(Runnable::run);
        }
    }

    DeployResult result() {
        return new DeployResult(
                List.copyOf(outcomes.values()),
                List.copyOf(written),
                true,
                List.copyOf(unpriced),
                Objects.requireNonNull(stores).hourlyMicros());
    }

    private ApplicationResult served(ApplicationResult outcome, int toleratedRestarts) {
        ApplicationView view = rollouts.await(outcome.view(), toleratedRestarts);
        context.awaitUrl(view, mode.timeout());
        listener.done(view.name() + "  " + view.phaseOrPending().toLowerCase(Locale.ROOT) + "  " + view.ready()
                + " replicas");
        return outcome.withView(view);
    }

    private Deployment deployment(DeployContext within, boolean dryRun) {
        return new Deployment(
                within, new DeployMode(mode.onlyNew(), dryRun, false, mode.timeout(), mode.accepted()), images);
    }

    private String key(Manifest manifest) {
        return manifest.apiVersion() + " " + manifest.namespace(applications.project()) + " " + manifest;
    }
}
