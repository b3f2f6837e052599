// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.price.PriceList;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.Daemon;
import net.statemesh.datapath.kernel.Traffic;
import net.statemesh.ingress.Router;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.node.SentBytes;
import net.statemesh.metering.zone.Billable;
import net.statemesh.metering.zone.RouterMeter;
import net.statemesh.metering.zone.ZoneObserver;
import net.statemesh.node.egress.EgressGateway;
import net.statemesh.node.usage.NodeUsage;
import net.statemesh.zone.Master;
import org.jspecify.annotations.Nullable;

/** Starts metering inside the processes of nodes, masters and routers. Each meter is idle in a zone without billing. */
final class Meters {
    private static final Set<Class<? extends Exception>> API_FAILURES = Set.of(KubernetesClientException.class);

    private Meters() {}

    static NodeMeter onNode(String address, Ipv4Range collectors, Path state, Path nodeKey, NodeUsage usage)
            throws IOException {
        return new NodeMeter(
                new InetSocketAddress(address, NodeMeter.PORT),
                collectors,
                state.resolve("usage"),
                () -> KeyFile.read(nodeKey),
                () -> running(usage),
                () -> prices(usage),
                InstantSource.system());
    }

    static ZoneObserver inMaster(Parts parts, KubernetesClient client, Master master) {
        ZoneObserver observer = parts.keep(new ZoneObserver(client, master::leads, InstantSource.system()));
        parts.keep(Daemon.start("zone-observer", API_FAILURES, observer));
        return observer;
    }

    static Daemon inRouter(Router router) {
        return Daemon.start(
                "router-meter",
                API_FAILURES,
                new RouterMeter(router.api(), router::takeDeliveredBytes, InstantSource.system()));
    }

    static Daemon inGateway(KubernetesClient client, EgressGateway gateway) {
        Supplier<Map<String, Long>> forwarded = () -> gateway.takeForwardedBytes().entrySet().stream()
                .collect(Collectors.toMap(pod -> pod.getKey() + Delivery.VIA_GATEWAY, Map.Entry::getValue));
        return Daemon.start("egress-meter", API_FAILURES, new RouterMeter(client, forwarded, InstantSource.system()));
    }

    private static Optional<PriceList> prices(NodeUsage usage) {
        return usage.api()
                .get()
                .flatMap(api -> api.configMap(PriceList.NAMESPACE, PriceList.NAME))
                .map(data -> PriceList.of(data.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> new String(entry.getValue(), StandardCharsets.UTF_8)))));
    }

    private static Map<String, SentBytes> running(NodeUsage usage) {
        Map<String, Traffic> traffic = usage.traffic().get();
        return usage.pods().get().stream()
                .filter(Billable::isRunning)
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toMap(uid -> uid, uid -> sent(traffic.get(uid))));
    }

    private static SentBytes sent(@Nullable Traffic traffic) {
        return traffic == null
                ? SentBytes.NONE
                : new SentBytes(
                        traffic.zone().sent(),
                        traffic.region().sent(),
                        traffic.internet().sent());
    }
}
