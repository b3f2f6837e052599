// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Informers;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.machine.Parts;

/** Watches the objects that billing needs. */
public final class ZoneView implements AutoCloseable {
    private final Parts parts = new Parts();
    private final KubernetesClient client;
    private final SharedIndexInformer<Project> projects;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Volume> volumes;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final SharedIndexInformer<ConfigMap> prices;

    /** Returns once the caches are filled. */
    public ZoneView(KubernetesClient client) {
        this.client = client;
        KubernetesClient lists = Informers.listClient(client);
        projects = watch(lists.resources(Project.class));
        pods = watch(lists.pods().inAnyNamespace());
        volumes = watch(lists.resources(Volume.class).inAnyNamespace());
        quotas = watch(lists.resourceQuotas().inAnyNamespace());
        prices = watch(client.configMaps().inNamespace(PriceList.NAMESPACE).withName(PriceList.NAME));
    }

    private <T extends HasMetadata> SharedIndexInformer<T> watch(Informable<T> objects) {
        return parts.keep(Informers.lean(objects))
                .exceptionHandler((_, _) -> true)
                .run();
    }

    public PriceList prices() {
        return PriceList.of(prices.getStore().list().stream()
                .findFirst()
                .map(ConfigMap::getData)
                .orElse(Map.of()));
    }

    public List<Projects.Identity> projects() {
        return projects.getStore().list().stream().map(ZoneView::identity).toList();
    }

    /** Bypasses the cache, which may still have a deleted project of the same name. */
    public Optional<Projects.Identity> current(String name) {
        return Optional.ofNullable(
                        client.resources(Project.class).withName(name).get())
                .map(ZoneView::identity);
    }

    private static Projects.Identity identity(Project project) {
        ObjectMeta metadata = project.getMetadata();
        return new Projects.Identity(
                metadata.getUid(),
                metadata.getName(),
                Optional.ofNullable(project.getSpec()).map(ProjectSpec::owner).orElse(""),
                Instant.parse(metadata.getCreationTimestamp()).getEpochSecond(),
                metadata.getLabels().containsKey(ConsoleNames.SELF_SERVICE_LABEL));
    }

    /** Counts only pods and volume replicas that have a node, so that a request that can never be met pauses nothing. */
    Reservation reservedBy(String project) {
        long storageBytes = in(volumes, project)
                .map(Volume::getStatus)
                .filter(status -> status != null && status.phase() != VolumeStatus.Phase.DELETED)
                .mapToLong(status -> status.copies() == null
                        ? 0
                        : status.sizeBytes() * status.copies().size())
                .sum();
        return activePods(project)
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .map(Reservation::of)
                .reduce(Reservation.ofStorage(storageBytes), Reservation::plus);
    }

    Stream<Pod> activePods(String project) {
        return in(pods, project).filter(pod -> !StatusConditions.isFinished(pod));
    }

    boolean hasQuota(String project, Pause pause) {
        return quotas.getStore().getByKey(project + "/" + pause.quota()) != null;
    }

    KubernetesClient client() {
        return client;
    }

    private static <T extends HasMetadata> Stream<T> in(SharedIndexInformer<T> informer, String namespace) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, namespace).stream();
    }

    @Override
    public void close() {
        parts.close();
    }
}
