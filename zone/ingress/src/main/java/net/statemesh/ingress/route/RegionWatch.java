// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the {@link RegionalHosts}, from the moment that the zone's settings name a region. */
final class RegionWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegionWatch.class);

    private final SharedIndexInformer<ConfigMap> informer;
    private final Consumer<String> changed;
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile RegionalHosts hosts = RegionalHosts.NONE;
    private volatile Map<String, Map.Entry<String, RegionalHosts.Host>> byApplication = Map.of();

    /** {@code changed} receives the key of an application, or an empty text for all of them. */
    RegionWatch(KubernetesClient client, Consumer<String> changed) {
        this.changed = changed;
        informer = client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(RegionalHosts.CONFIG_MAP)
                .runnableInformer(0);
        informer.addEventHandler(new Changes<>(_ -> informer.getStore().list().forEach(this::read)));
    }

    void startIfNamedIn(ConfigMap settings) {
        if (settings.getData().containsKey(RegionNames.SETTING) && !started.getAndSet(true)) {
            KubernetesRoutes.start(informer, changed);
        }
    }

    RegionalHosts hosts() {
        return hosts;
    }

    /** Returns the keys of the applications among these keys. Saved routes remain until the hosts are known. */
    List<String> touchedBy(Collection<String> keys) {
        return hosts.domain().isEmpty()
                ? List.of()
                : keys.stream()
                        .filter(key -> !DomainRoutes.isKey(key) && !IngressWatch.isKey(key))
                        .map(RegionalRoutes::applicationKey)
                        .distinct()
                        .toList();
    }

    Optional<ApplicationRoutes> routes(
            Application application, ZoneSettings zone, Supplier<Optional<ApplicationRoutes>> own) {
        Map.Entry<String, RegionalHosts.Host> host = byApplication.get(Cache.metaNamespaceKeyFunc(application));
        String id =
                application.getStatus() == null ? null : application.getStatus().id();
        if (host == null || id == null) {
            return Optional.empty();
        }
        return own.get()
                .filter(routes -> !routes.paths().isEmpty())
                .map(routes -> RegionalRoutes.of(
                        host.getKey(),
                        host.getValue().relays(),
                        routes,
                        routes.application() + "-" + id + "." + Hostnames.suffix(zone)));
    }

    private void read(ConfigMap map) {
        String json = map.getData().get(RegionalHosts.CONFIG_MAP);
        if (json == null) {
            return;
        }
        try {
            RegionalHosts latest = Json.standard().readValue(json, RegionalHosts.class);
            Set<String> before = hosts.domain().isEmpty() ? Set.of("") : byApplication.keySet();
            byApplication = latest.hosts().entrySet().stream()
                    .collect(Collectors.toMap(
                            host -> ApplicationRoutes.key(
                                    host.getValue().project(), host.getValue().application()),
                            host -> host));
            hosts = latest;
            Stream.concat(before.stream(), byApplication.keySet().stream()).forEach(changed);
        } catch (JsonProcessingException e) {
            LOG.warn("event=regional-hosts-not-understood cause=\"{}\"", e.getOriginalMessage());
        }
    }

    @Override
    public void close() {
        informer.stop();
    }
}
