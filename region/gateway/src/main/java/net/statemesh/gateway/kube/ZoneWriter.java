// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.gateway.plan.PeerStatus;
import net.statemesh.gateway.plan.ProjectLinks;
import net.statemesh.mesh.membership.MeshJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the result of the region service to the API. One object that is rejected does not hold up the others. */
public final class ZoneWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneWriter.class);

    /** {@code statuses} is keyed by namespace, and then by peer. */
    public record Wanted(
            List<ProjectLinks.Link> links, Map<String, Map<String, PeerStatus>> statuses, RegionalHosts hosts) {}

    private final KubernetesClient client;
    private final ZoneWatch watch;
    private final Set<String> failures = new HashSet<>();
    private List<ProjectLinks.Link> links = List.of();
    private Map<String, HasMetadata> imports = Map.of();

    public ZoneWriter(KubernetesClient client, ZoneWatch watch) {
        this.client = client;
        this.watch = watch;
    }

    /** Writes only what differs. Whatever fails is tried again by the next call. */
    public void write(Wanted wanted) {
        Set<String> logged = Set.copyOf(failures);
        failures.clear();
        String hosts = new String(MeshJson.write(wanted.hosts), StandardCharsets.UTF_8);
        ZoneWatch.only(watch.hosts)
                .filter(map -> !hosts.equals(map.getData().get(RegionalHosts.CONFIG_MAP)))
                .ifPresent(map -> update(
                        map.edit().addToData(RegionalHosts.CONFIG_MAP, hosts).build()));
        writeImports(wanted.links);
        watch.peers
                .getStore()
                .list()
                .forEach(map -> PeerStatuses.updated(
                                map,
                                wanted.statuses.getOrDefault(map.getMetadata().getNamespace(), Map.of()))
                        .ifPresent(this::update));
        failures.stream()
                .filter(failure -> !logged.contains(failure))
                .forEach(failure -> LOG.warn("event=write-failed cause=\"{}\"", failure));
    }

    private void writeImports(List<ProjectLinks.Link> latest) {
        if (!latest.equals(links)) {
            imports = Imports.of(latest);
            links = latest;
        }
        Map<String, HasMetadata> present = new HashMap<>();
        Stream.<HasMetadata>concat(
                        ZoneWatch.in(SystemNames.NAMESPACE, watch.slices),
                        ZoneWatch.in(SystemNames.NAMESPACE, watch.services))
                .filter(object -> !content(object).isEmpty())
                .forEach(object -> present.put(object.getMetadata().getName(), object));
        present.values().stream()
                .filter(object -> !imports.containsKey(object.getMetadata().getName()))
                .forEach(object -> attempt(() -> client.resource(object).delete()));
        imports.forEach((name, object) -> {
            HasMetadata before = present.get(name);
            if (before == null) {
                attempt(() -> client.resource(object).create());
            } else if (!content(before).equals(content(object))) {
                update(replacement(before, client.getKubernetesSerialization().clone(object)));
            }
        });
    }

    private static HasMetadata replacement(HasMetadata before, HasMetadata after) {
        after.getMetadata().setResourceVersion(before.getMetadata().getResourceVersion());
        if (before instanceof Service old && after instanceof Service service) {
            service.setSpec(
                    old.getSpec().edit().withPorts(service.getSpec().getPorts()).build());
        }
        return after;
    }

    private static String content(HasMetadata object) {
        return object.getMetadata().getAnnotations().getOrDefault(Imports.CONTENT, "");
    }

    private void update(HasMetadata object) {
        attempt(() -> client.resource(object).update());
    }

    /** A conflict only means that the cache has not caught up. */
    private void attempt(Runnable request) {
        try {
            request.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
    }
}
