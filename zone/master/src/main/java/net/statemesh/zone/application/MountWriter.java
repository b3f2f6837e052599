// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.LiveObjects;
import net.statemesh.zone.plan.application.Action;
import net.statemesh.zone.plan.application.MountBlueprint;
import net.statemesh.zone.plan.application.Observation;
import net.statemesh.zone.plan.vm.VmPods;
import org.jspecify.annotations.Nullable;

/**
 * Writes an application's PersistentVolumeClaims and file ConfigMap when they change and before a replica is created.
 * It deletes no claim, and skips an invalid application.
 */
final class MountWriter {
    /** A WaitForFirstConsumer storage class provisions the volume on this node. */
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** The last written state. The node is empty until a pod is bound. */
    private record Written(long generation, String node) {}

    private final KubernetesClient client;
    private final EventRecorder events;
    private final Map<ObjectKey, Written> written = new ConcurrentHashMap<>();

    MountWriter(KubernetesClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
    }

    /**
     * Writes claims and files, and steers new pods to the nodes with their volumes' replicas. A rejection by the API
     * server only records an Event.
     */
    void prepare(Observation seen, List<Action> actions) {
        Application application = seen.application();
        ApplicationSpec spec = application.getSpec();
        if (!seen.violations().isEmpty()
                || (spec.volumes().isEmpty()
                        && spec.files().isEmpty()
                        && spec.shared().isEmpty())) {
            return;
        }
        String node = seen.pods().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && !pod.getSpec().getVolumes().isEmpty())
                .map(pod -> pod.getSpec().getNodeName())
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> nodeOfRun(seen))
                .orElse("");
        Written now = new Written(application.getMetadata().getGeneration(), node);
        List<Pod> made = actions.stream()
                .flatMap(action -> action instanceof Action.Create create ? Stream.of(create.pod()) : Stream.empty())
                .toList();
        if (made.isEmpty() && now.equals(written.get(ObjectKey.of(application)))) {
            return;
        }
        MountBlueprint blueprint = new MountBlueprint(application, seen.id());
        try {
            if (!spec.files().isEmpty()) {
                writeFiles(blueprint, seen.pods());
            }
            for (Mounts.Volume volume : spec.volumes()) {
                PersistentVolumeClaim wanted = blueprint.claim(volume);
                VmPods.mark(application, wanted);
                writeClaim(application, wanted, volume.size(), node)
                        .ifPresent(claim -> made.forEach(pod -> VolumeTopology.steer(client, pod, claim)));
            }
            for (Mounts.Shared shared : spec.shared()) {
                Resource<PersistentVolumeClaim> claim = client.resource(blueprint.claim(shared));
                if (claim.get() == null && isLive(application)) {
                    claim.create();
                }
            }
            // on any other node, the replica would wait for the volume until the run has finished
            nodeOfRun(seen)
                    .ifPresent(holder -> made.forEach(
                            pod -> pod.getMetadata().getAnnotations().put(VolumeNames.COPIES_ON, holder)));
        } catch (KubernetesClientException e) {
            if (!ReplicaActions.REFUSALS.contains(e.getCode()) || e.getStatus() == null) {
                throw e;
            }
            events.record(
                    application,
                    EventRecorder.WARNING,
                    Reason.INVALID,
                    "the API server refuses its volumes or files: "
                            + e.getStatus().getMessage());
        }
        written.put(ObjectKey.of(application), now);
    }

    void forget(ObjectKey application) {
        written.remove(application);
    }

    private void writeFiles(MountBlueprint blueprint, List<Pod> replicas) {
        Resource<ConfigMap> first = client.resource(blueprint.files(Map.of(), replicas));
        ConfigMap present = first.get();
        if (present == null) {
            first.create();
            return;
        }
        Map<String, String> content =
                blueprint.files(present.getBinaryData(), replicas).getBinaryData();
        if (!content.equals(present.getBinaryData())) {
            client.resource(present.edit().withBinaryData(content).build()).update();
        }
    }

    /** Creates or updates a claim, and returns it if it already existed. Only an unbound claim may shrink. */
    private Optional<PersistentVolumeClaim> writeClaim(
            Application application, PersistentVolumeClaim wanted, @Nullable Quantity size, String node) {
        PersistentVolumeClaim present = client.resource(wanted).get();
        if (present == null) {
            if (size != null && isLive(application)) {
                client.resource(wanted).create();
            }
            return Optional.empty();
        }
        PersistentVolumeClaim changed = present.edit().build();
        changed.getMetadata().getAnnotations().putAll(wanted.getMetadata().getAnnotations());
        boolean isUnbound = present.getSpec().getVolumeName() == null;
        long moreBytes = Quantities.bytes(size)
                - Quantities.bytes(
                        present.getSpec().getResources().getRequests().get("storage"));
        if (size != null && (moreBytes > 0 || (moreBytes < 0 && isUnbound))) {
            changed.getSpec().setResources(wanted.getSpec().getResources());
        }
        if (isUnbound && !node.isEmpty()) {
            changed.getMetadata().getAnnotations().putIfAbsent(SELECTED_NODE, node);
        }
        return Optional.of(
                changed.equals(present) ? present : client.resource(changed).update());
    }

    /** A claim has no owner, so one that is created for a deleted application or machine would stay and be billed. */
    private boolean isLive(Application application) {
        ObjectMeta own = application.getMetadata();
        String project = own.getNamespace();
        return LiveObjects.exists(client, Application.class, project, own.getName(), own.getUid())
                && own.getOwnerReferences().stream()
                        .filter(owner -> VmPods.isMachine(application)
                                && owner.getKind().equals(HasMetadata.getKind(VirtualMachine.class)))
                        .allMatch(owner -> LiveObjects.exists(
                                client, VirtualMachine.class, project, owner.getName(), owner.getUid()));
    }

    /** The node on which a run that the master started has the application's volumes attached. */
    private static Optional<String> nodeOfRun(Observation seen) {
        return seen.runs().stream()
                .filter(run -> !seen.application().getSpec().volumes().isEmpty()
                        && !run.state().phase().isOver())
                .map(run -> run.state().node())
                .filter(Objects::nonNull)
                .findFirst();
    }
}
