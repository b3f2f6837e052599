// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Parts;
import net.statemesh.node.kube.Handler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects that a gateway follows. While egress is disabled, it watches only the settings. One thread reads it. */
final class GatewayWatches implements AutoCloseable {
    private static final long PAGE = 500;
    private static final Logger LOG = LoggerFactory.getLogger(GatewayWatches.class);

    record Snapshot(Map<String, String> zone, Senders senders) {}

    private record Informers(
            SharedIndexInformer<ConfigMap> zone,
            SharedIndexInformer<Node> nodes,
            SharedIndexInformer<Pod> pods,
            SharedIndexInformer<Namespace> namespaces) {}

    private final KubernetesClient client;
    private final ZoneAddresses addresses;
    private final Runnable wake;
    private final Parts whileEnabled = new Parts();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final SharedIndexInformer<ConfigMap> settings;
    private @Nullable Informers informers;
    private Optional<Snapshot> snapshot = Optional.empty();

    GatewayWatches(KubernetesClient client, ZoneAddresses addresses, Runnable wake) {
        this.client = client;
        this.addresses = addresses;
        this.wake = wake;
        settings = configMap(EgressSettings.NAME);
    }

    boolean knowsSettings() {
        return settings.hasSynced();
    }

    Optional<EgressSettings> settings() {
        return settings.getStore().list().stream().findAny().map(EgressSettings::from);
    }

    /** Starts the other watches, and returns empty until they have synced. */
    Optional<Snapshot> snapshot() {
        if (informers == null) {
            informers = new Informers(
                    whileEnabled.keep(configMap(SystemNames.ZONE_CONFIG_MAP)),
                    whileEnabled.keep(
                            follow(client.nodes().withLimit(PAGE).runnableInformer(0), node -> node.setStatus(null))),
                    whileEnabled.keep(follow(
                            client.pods().inAnyNamespace().withLimit(PAGE).runnableInformer(0), GatewayWatches::strip)),
                    whileEnabled.keep(follow(client.namespaces().withLimit(PAGE).runnableInformer(0), _ -> {})));
        }
        Informers all = informers;
        if (all.zone.hasSynced()
                && all.nodes.hasSynced()
                && all.pods.hasSynced()
                && all.namespaces.hasSynced()
                && changed.getAndSet(false)) {
            snapshot = Optional.of(new Snapshot(
                    all.zone.getStore().list().stream()
                            .findAny()
                            .map(ConfigMap::getData)
                            .orElse(Map.of()),
                    Senders.of(
                            addresses,
                            all.nodes.getStore().list(),
                            all.pods.getStore().list(),
                            all.namespaces.getStore().list())));
        }
        return snapshot;
    }

    void pause() {
        whileEnabled.close();
        informers = null;
        snapshot = Optional.empty();
    }

    private static void strip(Pod pod) {
        PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        pod.getMetadata().setLabels(Map.of());
        pod.setSpec(
                new PodSpecBuilder().withNodeName(pod.getSpec().getNodeName()).build());
        pod.setStatus(new PodStatusBuilder()
                .withPhase(status.getPhase())
                .withPodIP(status.getPodIP())
                .build());
    }

    private SharedIndexInformer<ConfigMap> configMap(String name) {
        return follow(
                client.configMaps()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withName(name)
                        .runnableInformer(0),
                _ -> {});
    }

    private <T extends HasMetadata> SharedIndexInformer<T> follow(SharedIndexInformer<T> informer, Consumer<T> strip) {
        informer.itemStore(new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
            @Override
            public T put(String key, T object) {
                object.getMetadata().setManagedFields(List.of());
                object.getMetadata().setAnnotations(Map.of());
                strip.accept(object);
                return super.put(key, object);
            }
        });
        informer.addEventHandler(new Handler<>(_ -> noteChange(), _ -> noteChange()));
        informer.exceptionHandler((_, failure) -> {
            LOG.info(
                    "watch={} state=waiting cause={}",
                    informer.getApiTypeClass().getSimpleName(),
                    failure.toString());
            return true;
        });
        informer.start().thenRun(this::noteChange);
        return informer;
    }

    private void noteChange() {
        changed.set(true);
        wake.run();
    }

    @Override
    public void close() {
        settings.close();
        whileEnabled.close();
    }
}
