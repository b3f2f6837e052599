// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import net.statemesh.api.Reason;
import net.statemesh.node.cri.PodGlance;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.state.Checkpoints;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link PodWorker} for each pod of the node. Pods come from the API, and from checkpoints after a restart. A
 * pod is removed when the API marks it for deletion or does not list it, never because the API is unreachable.
 *
 * <p>The API watch, the runtime watch and readers call it concurrently. Workers apply changes asynchronously, so reads
 * may lag.
 */
public final class PodWorkers implements NodeApi.PodListener {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorkers.class);

    private final NodeServices node;
    private final Checkpoints checkpoints;
    private final Admission admission;
    private final Map<String, PodWorker> workers = new ConcurrentHashMap<>();
    private final Map<String, String> fingerprints = new ConcurrentHashMap<>();
    /** The pods that the API has bound to this node, with or without a worker. */
    private final Map<String, Pod> bound = new ConcurrentHashMap<>();

    private boolean abandoned;
    private volatile boolean listed;
    private volatile Map<String, PodGlance> lastGlances = Map.of();

    public PodWorkers(NodeServices node, Checkpoints checkpoints) {
        this.node = node;
        this.checkpoints = checkpoints;
        this.admission = new Admission(node);
    }

    /** Starts workers for the checkpointed pods, without waiting for the API. Call it before the watches start. */
    public void resume() {
        List<Pod> known = checkpoints.load();
        known.forEach(pod -> worker(pod, Refusal.of(pod)));
        if (!known.isEmpty()) {
            LOG.info("pods={} resumed from checkpoints", known.size());
        }
    }

    @Override
    public void changed(Pod pod) {
        bound.put(pod.getMetadata().getUid(), pod);
        PodWorker worker = workers.get(pod.getMetadata().getUid());
        if (worker == null) {
            Optional<Refusal> refusal = admission.refusal(pod, placed());
            synchronized (this) {
                if (abandoned) {
                    return;
                }
                worker = worker(pod, refusal);
            }
        }
        worker.changed(pod);
        if (!worker.isRefused()) {
            checkpoints.save(pod);
        }
    }

    /** Returns the pods that hold resources: those that are not finished, refused or deleted. */
    private List<Pod> placed() {
        return workers.values().stream()
                .filter(worker -> !worker.isRefused())
                .map(PodWorker::pod)
                .filter(pod -> !listed || bound.containsKey(pod.getMetadata().getUid()))
                .filter(pod -> !PodStatuses.isFinal(pod.getStatus()))
                .toList();
    }

    /**
     * Fails a pod for the life of its worker, and is idempotent. No checkpoint records this, so after a restart only
     * the pod's status in the API does.
     */
    public void evict(String podUid, String reason, String message) {
        Optional.ofNullable(workers.get(podUid)).ifPresent(worker -> worker.evict(new Refusal(reason, message)));
    }

    /**
     * Stops the pods that the node's network does not allow any more, including those that were resumed from
     * checkpoints.
     */
    public void evictRefusedByNetwork() {
        all().stream()
                .filter(pod -> !PodStatuses.isFinal(pod.getStatus()))
                .forEach(pod -> node.network()
                        .refusal(pod)
                        .ifPresent(why -> evict(pod.getMetadata().getUid(), Reason.ISOLATION_UNAVAILABLE, why)));
    }

    @Override
    public void gone(Pod pod) {
        bound.remove(pod.getMetadata().getUid());
        Optional.ofNullable(workers.get(pod.getMetadata().getUid())).ifPresent(PodWorker::gone);
    }

    @Override
    public void listed(List<Pod> all) {
        Set<String> real = all.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        all.forEach(pod -> bound.put(pod.getMetadata().getUid(), pod));
        bound.keySet().retainAll(real);
        workers.forEach((uid, worker) -> {
            if (!real.contains(uid)) {
                LOG.info(
                        "pod={} is not in the API any more",
                        worker.pod().getMetadata().getName());
                worker.gone();
            }
        });
        listed = true;
        removeOrphans(lastGlances);
    }

    /** Receives a runtime listing and notifies the workers whose pods have changed. */
    public void seen(Map<String, PodGlance> glances) {
        lastGlances = glances;
        workers.forEach((uid, worker) -> {
            PodGlance glance = glances.get(uid);
            String fingerprint = glance == null ? "" : glance.fingerprint();
            if (!fingerprint.equals(fingerprints.put(uid, fingerprint))) {
                worker.runtimeChanged();
            }
        });
        removeOrphans(glances);
    }

    /** Removes the runtime's pods that neither the API nor a checkpoint knows, once the API has listed the pods. */
    private void removeOrphans(Map<String, PodGlance> glances) {
        if (!listed) {
            return;
        }
        glances.values().stream()
                .filter(glance -> !workers.containsKey(glance.podUid()))
                .filter(glance -> !bound.containsKey(glance.podUid()))
                .forEach(glance -> {
                    LOG.info(
                            "pod={}/{} is not in the API or in a checkpoint, and is removed",
                            glance.namespace(),
                            glance.name());
                    worker(OrphanPods.pod(glance, node.runtime().observe(glance.podUid())), Optional.empty())
                            .gone();
                });
    }

    public Optional<Pod> find(String namespace, String name) {
        return workers.values().stream()
                .map(PodWorker::pod)
                .filter(p -> p.getMetadata().getNamespace().equals(namespace)
                        && p.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Returns the pod's last observed runtime state, which is empty for an unknown pod. */
    public PodView view(String podUid) {
        return Optional.ofNullable(workers.get(podUid)).map(PodWorker::view).orElse(PodView.NOTHING);
    }

    public Collection<Pod> all() {
        return workers.values().stream().map(PodWorker::pod).toList();
    }

    /** Whether the API has confirmed which pods belong to this node. */
    public boolean isListed() {
        return listed;
    }

    /**
     * Stops all workers and leaves their pods running. A later change of a pod starts no worker, but a later list can
     * still start one that removes an orphan.
     */
    public synchronized void abandon() {
        abandoned = true;
        workers.values().forEach(PodWorker::abandon);
    }

    private PodWorker worker(Pod pod, Optional<Refusal> refused) {
        return workers.computeIfAbsent(pod.getMetadata().getUid(), uid -> {
            PodWorker worker = new PodWorker(pod, refused, node, this::ended);
            worker.start();
            return worker;
        });
    }

    private void ended(String uid) {
        workers.remove(uid);
        fingerprints.remove(uid);
    }
}
