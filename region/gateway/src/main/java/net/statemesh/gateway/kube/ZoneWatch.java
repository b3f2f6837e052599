// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.project.Project;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.RegionalHosts;

/** The objects that the region service follows. They keep their last state while the API server is unavailable. */
public final class ZoneWatch implements AutoCloseable {
    private static final long PAGE_OBJECTS = 500;

    final SharedIndexInformer<ConfigMap> settings;
    final SharedIndexInformer<ConfigMap> peers;
    final SharedIndexInformer<ConfigMap> hosts;
    final SharedIndexInformer<ConfigMap> prices;
    final SharedIndexInformer<Node> nodes;
    final SharedIndexInformer<Pod> pods;
    final SharedIndexInformer<Service> services;
    final SharedIndexInformer<EndpointSlice> slices;
    final SharedIndexInformer<Application> applications;
    final SharedIndexInformer<Project> projects;

    private final List<SharedIndexInformer<?>> all = new ArrayList<>();
    private final Runnable changed;
    private final SharedIndexInformer<Secret> certificate;

    public ZoneWatch(KubernetesClient client, String regionalDomain, Runnable changed) {
        this.changed = changed;
        settings = follow(client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(SystemNames.ZONE_CONFIG_MAP));
        hosts = follow(client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(RegionalHosts.CONFIG_MAP));
        prices = follow(client.configMaps().inNamespace(PriceList.NAMESPACE).withName(PriceList.NAME));
        peers = follow(client.configMaps().inAnyNamespace().withField("metadata.name", RegionNames.PEERS));
        certificate = follow(
                client.secrets().inNamespace(CertificateSecrets.NAMESPACE).withName(regionalDomain));
        nodes = follow(client.nodes());
        pods = follow(client.pods().inAnyNamespace());
        services = follow(client.services().inAnyNamespace());
        slices = follow(client.discovery().v1().endpointSlices().inAnyNamespace());
        projects = follow(client.resources(Project.class));
        applications = follow(client.resources(Application.class).inAnyNamespace());
    }

    /** Returns the zone's settings once every list has been read. An incomplete state would withdraw permissions. */
    public Optional<ZoneSettings> settingsOnceSynced() {
        return all.stream().allMatch(SharedIndexInformer::hasSynced)
                ? only(settings).map(ZoneSettings::from)
                : Optional.empty();
    }

    /** Returns the values of the pending ACME challenges for the regional domain. */
    public List<String> proofs() {
        return certificate.getStore().list().stream()
                .flatMap(secret -> CertificateSecrets.text(secret, CertificateSecrets.DNS_PROOFS)
                        .lines())
                .toList();
    }

    /** Returns the zones for which the administrator relays, with their limits in megabits per second. */
    public Map<String, Integer> transitMegabits() {
        Map<String, Integer> limits = new HashMap<>();
        in(SystemNames.NAMESPACE, peers)
                .forEach(map -> map.getData()
                        .keySet()
                        .forEach(zone -> limits.put(
                                zone,
                                RegionNames.relayMegabits(map.getMetadata()
                                        .getAnnotations()
                                        .getOrDefault(RegionNames.RELAY_PREFIX + zone, "")))));
        limits.values().removeIf(megabits -> megabits == 0);
        return limits;
    }

    public boolean isConnected() {
        return peers.isWatching();
    }

    static Optional<ConfigMap> only(SharedIndexInformer<ConfigMap> informer) {
        return informer.getStore().list().stream().findFirst();
    }

    /** The objects are sorted by name, so that an unchanged zone gives an unchanged offer. */
    static <T extends HasMetadata> Stream<T> in(String namespace, SharedIndexInformer<T> informer) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, namespace).stream()
                .sorted(Comparator.comparing(object -> object.getMetadata().getName()));
    }

    private <T extends HasMetadata> SharedIndexInformer<T> follow(Informable<T> objects) {
        SharedIndexInformer<T> informer =
                objects.withLimit(PAGE_OBJECTS).runnableInformer(0).itemStore(new NotifyingStore<>());
        informer.exceptionHandler((_, _) -> true);
        var _ = informer.start();
        all.add(informer);
        return informer;
    }

    @Override
    public void close() {
        all.forEach(SharedIndexInformer::stop);
    }

    /** Drops the largest fields that nothing reads, and reports each change. */
    private final class NotifyingStore<T extends HasMetadata> extends BasicItemStore<T> {
        NotifyingStore() {
            super(Cache::metaNamespaceKeyFunc);
        }

        @Override
        public T put(String key, T object) {
            object.getMetadata().setManagedFields(List.of());
            if (object instanceof Pod pod) {
                pod.getSpec().setVolumes(List.of());
                pod.getSpec().getContainers().forEach(container -> container.setEnv(List.of()));
            }
            T before = super.put(key, object);
            changed.run();
            return before;
        }

        @Override
        public T remove(String key) {
            T before = super.remove(key);
            changed.run();
            return before;
        }
    }
}
