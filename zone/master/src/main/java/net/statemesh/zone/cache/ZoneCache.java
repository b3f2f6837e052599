// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Informers;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Release;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectTrust;
import net.statemesh.api.run.Run;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.zone.install.ZoneManifests;
import net.statemesh.zone.plan.project.PodDefaults;
import net.statemesh.zone.plan.project.ProjectObjects;
import net.statemesh.zone.plan.project.PullSecretsVolume;
import net.statemesh.zone.plan.project.UserNamespaces;
import net.statemesh.zone.plan.workload.Metadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The informers that the controllers and the scheduler share. Several select only some objects of their kind. They
 * retry failed watches and never resync.
 */
public final class ZoneCache implements AutoCloseable {
    /** Index of pods by {@code namespace/application}. */
    private static final String BY_APPLICATION = "application";

    private static final String BY_NODE = "node";

    /** Selecting by this field requires RBAC permission for that one name only. */
    private static final String NAME = "metadata.name";

    private static final String BY_POLICY_ENFORCEMENT = "policy-enforcement";
    private static final String UNREPORTED = "unreported";
    private static final Logger LOG = LoggerFactory.getLogger(ZoneCache.class);

    private final SharedIndexInformer<Application> applications;
    private final ApplicationIndex applicationIndex;
    private final SharedIndexInformer<Release> releases;
    private final SharedIndexInformer<Run> runs;
    private final SharedIndexInformer<VirtualMachine> machines;
    private final SharedIndexInformer<Bucket> buckets;
    private final SharedIndexInformer<Database> databases;
    private final SharedIndexInformer<DeletedStore> deletedStores;
    private final SharedIndexInformer<Project> projects;
    private final SharedIndexInformer<FileSystem> fileSystems;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<Lease> leases;
    private final SharedIndexInformer<Namespace> namespaces;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final SharedIndexInformer<NetworkPolicy> policies;
    private final SharedIndexInformer<RoleBinding> roleBindings;
    private final SharedIndexInformer<Service> services;
    private final EveryService everyService;
    private final SharedIndexInformer<Ingress> ingresses;
    private final IngressIndex ingressIndex;
    private final SharedIndexInformer<IngressClass> ingressClasses;
    private final SharedIndexInformer<CustomDomain> domains;
    private final SharedIndexInformer<ConfigMap> settings;
    private final IsolationView isolation;

    public ZoneCache(KubernetesClient client) {
        this(client, "");
    }

    /**
     * Creates the cache.
     *
     * @param zoneNodes the label selector of the nodes that controllers see, or empty for all
     */
    public ZoneCache(KubernetesClient api, String zoneNodes) {
        KubernetesClient client = Informers.listClient(api);
        // Applications keep their managed fields, which show who changed a spec.
        applications =
                retrying(Informers.paged(client.resources(Application.class).inAnyNamespace()));
        applicationIndex = new ApplicationIndex(applications);
        releases = prepare(client.resources(Release.class).inAnyNamespace());
        releases.addIndexers(Map.of(BY_APPLICATION, release -> List.of(applicationKey(release))));
        machines = prepare(client.resources(VirtualMachine.class).inAnyNamespace());
        buckets = prepare(client.resources(Bucket.class).inAnyNamespace());
        databases = prepare(client.resources(Database.class).inAnyNamespace());
        deletedStores = prepare(client.resources(DeletedStore.class).inAnyNamespace());
        runs = prepare(client.resources(Run.class).inAnyNamespace());
        runs.addIndexers(Map.of(BY_APPLICATION, run -> List.of(applicationKey(run))));
        projects = prepare(client.resources(Project.class));
        fileSystems = prepare(client.resources(FileSystem.class).inAnyNamespace());
        pods = prepare(client.pods().inAnyNamespace());
        pods.addIndexers(Map.of(
                BY_APPLICATION,
                pod -> List.of(applicationKey(pod)),
                Followed.BY_CONTROLLER,
                Followed::byController,
                BY_NODE,
                pod -> Stream.ofNullable(pod.getSpec().getNodeName()).toList()));
        Informable<Node> used =
                zoneNodes.isEmpty() ? client.nodes() : client.nodes().withLabelSelector(zoneNodes);
        nodes = prepare(used);
        nodes.addIndexers(Map.of(BY_POLICY_ENFORCEMENT, node -> List.of(enforcement(node))));
        leases = prepare(client.leases().inNamespace(ZoneManifests.NODE_LEASE_NAMESPACE));
        namespaces = prepare(client.namespaces());
        quotas = prepare(client.resourceQuotas().inAnyNamespace().withField(NAME, ProjectObjects.NAME));
        policies = prepare(
                client.network().v1().networkPolicies().inAnyNamespace().withLabel(Labels.MANAGED_BY, "statemesh"));
        roleBindings = prepare(client.rbac().roleBindings().inAnyNamespace().withField(NAME, ProjectObjects.NAME));
        services = prepare(client.services().inAnyNamespace().withLabel(Labels.APPLICATION));
        everyService = new EveryService(prepare(client.services().inAnyNamespace()));
        ingresses = prepare(client.network().v1().ingresses().inAnyNamespace());
        ingressClasses = prepare(client.network().v1().ingressClasses());
        domains = prepare(client.resources(CustomDomain.class).inAnyNamespace());
        ingressIndex = new IngressIndex(ingresses);
        settings =
                prepare(client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(SystemNames.ZONE_CONFIG_MAP));
        isolation = new IsolationView(api, projects, nodes);
    }

    /** Starts the watches and completes when they have synced. Retries while the API server is unavailable. */
    public CompletableFuture<Void> start() {
        return CompletableFuture.allOf(all().stream()
                .map(informer -> informer.start().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    public SharedIndexInformer<Application> applications() {
        return applications;
    }

    public ApplicationIndex applicationIndex() {
        return applicationIndex;
    }

    public SharedIndexInformer<Release> releases() {
        return releases;
    }

    public SharedIndexInformer<Run> runs() {
        return runs;
    }

    public SharedIndexInformer<VirtualMachine> machines() {
        return machines;
    }

    public SharedIndexInformer<Bucket> buckets() {
        return buckets;
    }

    public SharedIndexInformer<Database> databases() {
        return databases;
    }

    public SharedIndexInformer<DeletedStore> deletedStores() {
        return deletedStores;
    }

    public SharedIndexInformer<Project> projects() {
        return projects;
    }

    public SharedIndexInformer<FileSystem> fileSystems() {
        return fileSystems;
    }

    public SharedIndexInformer<Pod> pods() {
        return pods;
    }

    public SharedIndexInformer<Node> nodes() {
        return nodes;
    }

    public SharedIndexInformer<Lease> leases() {
        return leases;
    }

    public OperatorSettings operatorSettings(String node) {
        return OperatorSettings.of(
                nodes.getIndexer().getByKey(node),
                leases.getIndexer().getByKey(ZoneManifests.NODE_LEASE_NAMESPACE + "/" + node));
    }

    /** Passes the name of each node whose {@link #operatorSettings} change. */
    public void onOperatorSettings(Consumer<String> changed) {
        leases.addEventHandler(ChangeHandler.comparing(
                (before, lease) -> {
                    if (!OperatorSettings.textOf(before).equals(OperatorSettings.textOf(lease))) {
                        changed.accept(Metadata.name(lease));
                    }
                },
                gone -> changed.accept(Metadata.name(gone))));
    }

    public SharedIndexInformer<Namespace> namespaces() {
        return namespaces;
    }

    public SharedIndexInformer<ResourceQuota> quotas() {
        return quotas;
    }

    public SharedIndexInformer<NetworkPolicy> policies() {
        return policies;
    }

    public SharedIndexInformer<RoleBinding> roleBindings() {
        return roleBindings;
    }

    /** Returns only the Services of applications. */
    public SharedIndexInformer<Service> services() {
        return services;
    }

    public EveryService everyService() {
        return everyService;
    }

    public SharedIndexInformer<Ingress> ingresses() {
        return ingresses;
    }

    public IngressIndex ingressIndex() {
        return ingressIndex;
    }

    public SharedIndexInformer<CustomDomain> domains() {
        return domains;
    }

    public SharedIndexInformer<IngressClass> ingressClasses() {
        return ingressClasses;
    }

    /** Returns whether the zone runs on the embedded API server. */
    public boolean isOwnEngine() {
        return hasEngine(ZoneManifests.OWN_ENGINE);
    }

    /** Whether the zone runs on the upstream Kubernetes of {@code zone create}. */
    public boolean isDedicatedCluster() {
        return hasEngine(ZoneManifests.DEDICATED_ENGINE);
    }

    /** Whether the zone accepts, or has accepted, nodes without an invitation. */
    public boolean wasOpened() {
        return isDedicatedCluster()
                && settings.getStore().list().stream()
                        .anyMatch(map -> OpenTerms.of(map).isPresent());
    }

    /** Returns the lowest tier that the pod's project accepts, which is the highest tier outside of projects. */
    public TrustTier projectTrust(Pod pod) {
        return ProjectTrust.of(projects.getIndexer().getByKey(pod.getMetadata().getNamespace()));
    }

    /** Whether the master reconciles Deployments and the other workload kinds, and schedules all pods. */
    public boolean runsWorkloads() {
        return isOwnEngine() || isDedicatedCluster();
    }

    /**
     * Returns a new pod with its project's isolation, with the volume that makes an upstream kubelet wait for pull Secrets and, on a
     * dedicated cluster, with the zone's defaults.
     */
    public Pod withPodDefaults(Pod planned) {
        Pod pod = isOwnEngine() ? planned : PullSecretsVolume.applyTo(planned);
        return isolation.applyTo(
                isDedicatedCluster()
                        ? PodDefaults.applyTo(
                                UserNamespaces.applyTo(pod, settings.getStore().list()))
                        : pod);
    }

    public IsolationView isolation() {
        return isolation;
    }

    private boolean hasEngine(String engine) {
        Namespace system = namespaces.getIndexer().getByKey(SystemNames.NAMESPACE);
        return system != null && engine.equals(Metadata.annotations(system).get(Annotations.ENGINE));
    }

    public SharedIndexInformer<ConfigMap> settings() {
        return settings;
    }

    /** Returns the releases with the application's label, including those of a deleted namesake. */
    public List<Release> releasesOfApplication(ObjectKey application) {
        return ConsistentIndex.read(releases.getIndexer(), BY_APPLICATION, application.toString());
    }

    /** Returns the runs with the application's label, including those of a deleted namesake. */
    public List<Run> runsOfApplication(ObjectKey application) {
        return ConsistentIndex.read(runs.getIndexer(), BY_APPLICATION, application.toString());
    }

    /** Returns the replicas with the application's label, including those of a deleted namesake. */
    public List<Pod> podsOfApplication(ObjectKey application) {
        return ConsistentIndex.read(pods.getIndexer(), BY_APPLICATION, application.toString());
    }

    /**
     * Includes nodes that report nothing, except in a dedicated cluster, whose nodes start no pod without enforcement.
     */
    public List<Node> nodesWithoutPolicyEnforcement() {
        return (isDedicatedCluster() ? Stream.of("false") : Stream.of("false", UNREPORTED))
                .flatMap(value -> ConsistentIndex.read(nodes.getIndexer(), BY_POLICY_ENFORCEMENT, value).stream())
                .toList();
    }

    private static String enforcement(Node node) {
        String reported = Metadata.annotations(node).get(Annotations.WALLS);
        return reported == null ? UNREPORTED : String.valueOf(reported.equals("true"));
    }

    public List<Pod> podsOnNode(String node) {
        return ConsistentIndex.read(pods.getIndexer(), BY_NODE, node);
    }

    public List<FileSystem> fileSystemsOfProject(String project) {
        return ConsistentIndex.read(fileSystems.getIndexer(), Cache.NAMESPACE_INDEX, project);
    }

    public List<Pod> podsOfProject(String project) {
        return ConsistentIndex.read(pods.getIndexer(), Cache.NAMESPACE_INDEX, project);
    }

    /**
     * Returns {@code namespace/application} from the object's label, or an empty string if it has none or is the pod of
     * a run.
     */
    public static String applicationKey(HasMetadata object) {
        String application = ObjectMetadata.labels(object).get(Labels.APPLICATION);
        return application == null || (object instanceof Pod pod && Run.isPodOfOne(pod))
                ? ""
                : new ObjectKey(object.getMetadata().getNamespace(), application).toString();
    }

    @Override
    public void close() {
        all().forEach(SharedIndexInformer::stop);
        everyService.stop();
    }

    private List<SharedIndexInformer<? extends HasMetadata>> all() {
        return List.of(
                applications,
                releases,
                runs,
                machines,
                buckets,
                databases,
                deletedStores,
                projects,
                fileSystems,
                pods,
                nodes,
                leases,
                namespaces,
                quotas,
                policies,
                roleBindings,
                services,
                ingresses,
                ingressClasses,
                domains,
                settings);
    }

    static <T extends HasMetadata> SharedIndexInformer<T> prepare(Informable<T> resources) {
        return retrying(Informers.lean(resources));
    }

    private static <T extends HasMetadata> SharedIndexInformer<T> retrying(SharedIndexInformer<T> informer) {
        informer.exceptionHandler((started, problem) -> {
            LOG.warn(
                    "watching {} failed, will be tried again: {}",
                    informer.getApiTypeClass().getSimpleName(),
                    problem.toString());
            return true;
        });
        return informer;
    }
}
