// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.vm;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.api.volume.Volume;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.exact.LiveObjects;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.plan.vm.StopCause;
import net.statemesh.zone.plan.vm.VmPlanner;
import net.statemesh.zone.plan.vm.VmPods;
import net.statemesh.zone.plan.vm.VmStep;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Runs each VirtualMachine as an Application that it owns, and reports its status, as {@link VmPlanner} decides. It
 * deletes only volumes that were created for the machine and stayed empty because its boot data was rejected.
 */
public final class VmController implements AutoCloseable {
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Parts parts = new Parts();

    public VmController(KubernetesClient client, ZoneCache cache, EventRecorder events) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        cache.machines().addEventHandler(ChangeHandler.of(this::changed, _ -> {}));
        cache.applications().addEventHandler(ChangeHandler.of(this::changed, this::changed));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, this::podChanged));
        cache.settings()
                .addEventHandler(ChangeHandler.of(
                        _ -> cache.machines().getIndexer().list().forEach(this::changed), _ -> {}));
        parts.keep(Workers.start("virtual-machine", 1, queue, this::reconcile));
    }

    private void changed(HasMetadata object) {
        enqueue(ObjectKey.of(object).toString());
    }

    private void podChanged(Pod pod) {
        enqueue(ZoneCache.applicationKey(pod));
    }

    private void enqueue(String key) {
        Optional.ofNullable(cache.machines().getIndexer().getByKey(key))
                .map(ObjectKey::of)
                .ifPresent(queue::add);
    }

    private void reconcile(ObjectKey key) {
        VirtualMachine machine = cache.machines().getIndexer().getByKey(key.toString());
        if (machine == null || machine.isMarkedForDeletion()) {
            return;
        }
        Application application = cache.applications().getIndexer().getByKey(key.toString());
        VmSettings settings = VmSettings.from(cache.settings().getIndexer().list().stream()
                .findFirst()
                .map(ConfigMap::getData)
                .orElse(Map.of()));
        switch (new VmPlanner(machine, application, cache.podsOfApplication(key), settings, hasKvmNode()).next()) {
            case VmStep.Apply(ApplicationSpec spec) -> apply(machine, application, spec);
            case VmStep.Stop(StopCause cause, String nonce) -> {
                ObjectNode patch = causePatch(machine, cause);
                patch.putObject("spec").put("stopped", true).put("restartNonce", nonce);
                patch(machine, patch);
                events.record(
                        application == null ? machine : application,
                        cause.isFailure() ? EventRecorder.WARNING : EventRecorder.NORMAL,
                        cause.reason(),
                        cause.message());
            }
            case VmStep.ClearStopCause() -> patch(machine, causePatch(machine, null));
            case VmStep.Discard(List<String> claims, VmStatus status) -> {
                claims.forEach(claim -> discard(machine, application == null ? machine : application, claim));
                report(machine, status);
            }
            case VmStep.Report(VmStatus status) -> report(machine, status);
        }
    }

    private boolean hasKvmNode() {
        return cache.nodes().getIndexer().list().stream()
                .anyMatch(node -> NodeLife.of(node) == NodeLife.READY
                        && NodeUse.of(node).isOpen()
                        && Quantities.count(Absent.map(node.getStatus().getAllocatable())
                                        .get(VirtualMachine.KVM_RESOURCE))
                                > 0);
    }

    private void apply(VirtualMachine machine, @Nullable Application current, ApplicationSpec spec) {
        Application wanted = new Application();
        wanted.setSpec(spec);
        if (current != null) {
            wanted.setMetadata(current.getMetadata());
            client.resource(wanted).update();
            return;
        }
        ObjectMeta owner = machine.getMetadata();
        if (!LiveObjects.exists(client, VirtualMachine.class, owner.getNamespace(), owner.getName(), owner.getUid())) {
            return;
        }
        wanted.setMetadata(new ObjectMetaBuilder()
                .withNamespace(owner.getNamespace())
                .withName(owner.getName())
                .addToLabels(VirtualMachine.LABEL, owner.getName())
                .addToOwnerReferences(ObjectMetadata.controllerReference(machine))
                .build());
        client.resource(wanted).create();
    }

    private void discard(VirtualMachine machine, HasMetadata eventSubject, String name) {
        String project = machine.getMetadata().getNamespace();
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(project)
                .withName(name)
                .get();
        if (claim == null || claim.isMarkedForDeletion() || !VmPods.isCreatedFor(machine, claim)) {
            return;
        }
        ServicePermissions.grant(client, project);
        purgeOnDeletion(claim);
        ExactDeletion.deleteWithDependents(client, claim);
        events.record(
                eventSubject,
                EventRecorder.NORMAL,
                Reason.BOOT_DATA_REJECTED,
                "The empty volume " + name + " was deleted.");
    }

    /** Without its label, the volume does not return to the claim of the next start. */
    private void purgeOnDeletion(PersistentVolumeClaim claim) {
        Volume volume = new Volume();
        volume.setMetadata(ObjectMetadata.named(
                claim.getMetadata().getNamespace(), claim.getSpec().getVolumeName()));
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("labels").putNull(Labels.APPLICATION);
        patch.putObject("spec").put("purge", true);
        try {
            patch(volume, patch);
        } catch (KubernetesClientException e) {
            // The claim of another storage driver has no Volume.
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private static ObjectNode causePatch(VirtualMachine machine, @Nullable StopCause cause) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", machine.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(StopCause.REASON, cause == null ? null : cause.reason())
                .put(StopCause.MESSAGE, cause == null ? null : cause.message())
                .put(
                        StopCause.EMPTY_CLAIMS,
                        cause == null || cause.emptyClaims().isEmpty() ? null : String.join(",", cause.emptyClaims()));
        return patch;
    }

    private void patch(HasMetadata object, ObjectNode patch) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    private void report(VirtualMachine machine, VmStatus status) {
        if (!status.equals(machine.getStatus())) {
            ExactStatus.write(client, VirtualMachine::new, machine, status);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
