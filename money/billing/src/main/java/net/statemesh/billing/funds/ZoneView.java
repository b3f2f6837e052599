// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Informers;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.application.Application;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.machine.Parts;
import net.statemesh.metering.zone.ZoneQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the objects that billing needs. Any thread may read its caches, which can lag. */
public final class ZoneView implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneView.class);

    private final Parts parts = new Parts();
    private final KubernetesClient client;
    private final int periodSeconds;
    private final SharedIndexInformer<Project> projects;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Volume> volumes;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final SharedIndexInformer<ConfigMap> prices;
    private final SharedIndexInformer<RoleBinding> members;
    private final Map<String, SharedIndexInformer<? extends HasMetadata>> workloadsByKind;

    /** Returns once the caches are filled. */
    public ZoneView(KubernetesClient client, Ledger ledger) {
        this.client = client;
        KubernetesClient lists = Informers.listClient(client);
        projects = watch(lists.resources(Project.class));
        pods = watch(lists.pods().inAnyNamespace());
        volumes = watch(lists.resources(Volume.class).inAnyNamespace());
        quotas = watch(lists.resourceQuotas().inAnyNamespace());
        prices = watch(client.configMaps().inNamespace(PriceList.NAMESPACE).withName(PriceList.NAME));
        periodSeconds = ledger.periodSeconds(() -> listedPrices().periodSeconds());
        members = watch(lists.rbac().roleBindings().inAnyNamespace().withLabel(ProjectRole.MEMBER_LABEL));
        workloadsByKind = Map.of(
                Workload.APPLICATION,
                watch(lists.resources(Application.class).inAnyNamespace()),
                "Deployment",
                watch(lists.apps().deployments().inAnyNamespace()),
                "ReplicaSet",
                watch(lists.apps().replicaSets().inAnyNamespace().withoutLabel("pod-template-hash")),
                "StatefulSet",
                watch(lists.apps().statefulSets().inAnyNamespace()),
                "DaemonSet",
                watch(lists.apps().daemonSets().inAnyNamespace()),
                "Job",
                watch(lists.batch().v1().jobs().inAnyNamespace()));
    }

    private <T extends HasMetadata> SharedIndexInformer<T> watch(Informable<T> objects) {
        return parts.keep(Informers.lean(objects))
                .exceptionHandler((_, _) -> true)
                .run();
    }

    /** The period is that of the ledger, because the holds and the limits of projects assume that it never changes. */
    public PriceList prices() {
        PriceList listed = listedPrices();
        return new PriceList(listed.cap(), listed.feeBasisPoints(), periodSeconds, listed.tiers(), listed.holdback());
    }

    /** Undoes a change of the period in the price list, which nodes and clients read. */
    public void restorePeriod() {
        int listed = listedPrices().periodSeconds();
        if (listed != periodSeconds) {
            client.configMaps()
                    .inNamespace(PriceList.NAMESPACE)
                    .withName(PriceList.NAME)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), """
                            {"data": {"periodSeconds": "%d"}}""".formatted(periodSeconds));
            LOG.warn("event=billing-period-restored refused={} periodSeconds={}", listed, periodSeconds);
        }
    }

    private PriceList listedPrices() {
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

    /**
     * The primary owner does not count. A denial is confirmed with the API server, because the cache may lack a new
     * member.
     */
    public boolean hasMember(String project, String user) {
        Predicate<RoleBinding> isOfUser =
                binding -> user.equals(binding.getMetadata().getLabels().get(ProjectRole.MEMBER_LABEL));
        return in(members, project).anyMatch(isOfUser)
                || client
                        .rbac()
                        .roleBindings()
                        .inNamespace(project)
                        .withLabel(ProjectRole.MEMBER_LABEL)
                        .list()
                        .getItems()
                        .stream()
                        .anyMatch(isOfUser);
    }

    private static Projects.Identity identity(Project project) {
        ObjectMeta metadata = project.getMetadata();
        return new Projects.Identity(
                metadata.getUid(),
                metadata.getName(),
                Optional.ofNullable(project.getSpec()).map(ProjectSpec::owner).orElse(""),
                createdAt(project),
                metadata.getLabels().containsKey(ConsoleNames.SELF_SERVICE_LABEL));
    }

    /** Reads the second from which new pods pay for their limits. */
    long limitsFrom() {
        return new ZoneQueue(client).limitsFrom();
    }

    /**
     * Counts only pods and volume replicas that have a node, so that a request that can never be met pauses nothing.
     */
    Reservation reservedBy(String project, long limitsFrom) {
        return placedPods(project)
                .map(pod -> createdAt(pod) < limitsFrom ? Reservation.requestedBy(pod) : Reservation.of(pod))
                .reduce(storageOf(project), Reservation::plus);
    }

    private static long createdAt(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp()).getEpochSecond();
    }

    /** Returns what a project that is about to be paused would start again. The new pods will pay for their limits. */
    PausedWorkloads workloadsOf(String project, Prices cap) {
        Map<Workload, Reservation> placed = new LinkedHashMap<>();
        placedPods(project)
                .filter(pod -> !pod.isMarkedForDeletion())
                .forEach(pod -> Workload.of(pod)
                        .ifPresent(workload -> placed.merge(workload, Reservation.of(pod), Reservation::plus)));
        return new PausedWorkloads(placed.entrySet().stream()
                .map(each -> {
                    long micros = cap.hourlyMicros(each.getValue());
                    Workload workload = each.getKey();
                    return application(project, workload)
                            .flatMap(found -> PausedWorkloads.Cost.ofApplication(workload, micros, found, cap))
                            .orElseGet(() -> new PausedWorkloads.Cost(
                                    workload,
                                    micros,
                                    declaredMicros(project, workload, cap).orElse(micros)));
                })
                .toList());
    }

    /** Returns what a paused project would cost per hour if it were resumed now. */
    long resumedHourlyMicros(String project, PausedWorkloads paused, Prices cap) {
        return cap.hourlyMicros(storageOf(project))
                + paused.hourlyMicros(workload -> declaredMicros(project, workload, cap));
    }

    private Optional<Long> declaredMicros(String project, Workload workload, Prices cap) {
        return Optional.ofNullable(workloadsByKind.get(workload.kind())).map(informer -> {
            HasMetadata object = informer.getStore().getByKey(project + "/" + workload.name());
            return object == null || object.isMarkedForDeletion()
                    ? 0
                    : PausedWorkloads.cappedMicros(() -> Workload.declaredBy(object), cap);
        });
    }

    private Optional<Application> application(String project, Workload workload) {
        return Optional.ofNullable(workloadsByKind.get(workload.kind()))
                .map(informer -> informer.getStore().getByKey(project + "/" + workload.name()))
                .filter(Application.class::isInstance)
                .map(Application.class::cast);
    }

    Reservation storageOf(String project) {
        return Reservation.ofStorage(in(volumes, project)
                .map(Volume::getStatus)
                .filter(status -> status != null && status.phase() != VolumeStatus.Phase.DELETED)
                .mapToLong(status -> status.copies() == null
                        ? 0
                        : status.sizeBytes() * status.copies().size())
                .sum());
    }

    private Stream<Pod> placedPods(String project) {
        return activePods(project).filter(pod -> pod.getSpec().getNodeName() != null);
    }

    Stream<Pod> activePods(String project) {
        return in(pods, project).filter(pod -> !StatusConditions.isFinished(pod));
    }

    Optional<Project> cached(String name, String uid) {
        return Optional.ofNullable(projects.getStore().getByKey(name))
                .filter(project -> project.getMetadata().getUid().equals(uid));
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
