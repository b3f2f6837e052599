// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.machine.HttpCall;
import net.statemesh.node.egress.ZoneEgress;
import net.statemesh.node.service.NetworkService;

/** Warns about settings that leave a node without pods, or its pods without Internet access. */
final class SettingsWarnings {
    /** A network service that has just started must first receive an announcement. */
    private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(5);

    private static final int STATUS_TIMEOUT_MILLIS = 2_000;

    private SettingsWarnings() {}

    static void report(OperatorSettings settings, NodeFolder.State state, Steps steps) throws InterruptedException {
        if (settings.egressThroughZone()) {
            URI status = URI.create("http://" + state.grant().address() + ":" + NetworkService.STATUS_PORT);
            steps.warnIfLasting("egress", GATEWAY_TIMEOUT, "looking for a gateway", () -> egress(status));
        }
        if (settings.isolation() != Isolation.NONE) {
            try (ClusterAccess access = ClusterAccess.enrolled(new NodeFolder(Places.NODE))) {
                access.node(state.grant().name())
                        .flatMap(node -> isolation(settings.isolation(), node))
                        .ifPresent(warning -> steps.warn("isolation", warning));
            } catch (StateMeshException e) {
                steps.warn("isolation", "the runtime was not checked, because " + e.sentence());
            }
        }
    }

    /** Asks the network service, because a node may not read the zone's egress settings. */
    static Optional<String> egress(URI status) {
        try (HttpCall call = new HttpCall(
                status.resolve(ZoneEgress.STATUS_PATH), Proxy.NO_PROXY, STATUS_TIMEOUT_MILLIS, STATUS_TIMEOUT_MILLIS)) {
            return call.status() == HttpURLConnection.HTTP_UNAVAILABLE
                    ? Optional.of(
                            "pods have no Internet access, because no gateway responds; use --egress direct, or ask the zone's administrator to run: statemesh zone egress enable")
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.of("the gateways were not checked, because the network service does not respond");
        }
    }

    static Optional<String> isolation(Isolation required, Node node) {
        Set<RuntimeFeature> offered = RuntimeFeature.offeredBy(node);
        boolean hasSandbox = offered.contains(RuntimeFeature.SANDBOX);
        if (required == Isolation.SANDBOX && !hasSandbox) {
            return Optional.of(
                    "this node gets no pods, because it does not report gVisor; lower --require-isolation, or install runsc and containerd-shim-runsc-v1 and run 'statemesh node join' again");
        }
        if (required == Isolation.USER_NAMESPACE && !offered.contains(RuntimeFeature.USER_NAMESPACES)) {
            return Optional.of(
                    "this node gets " + (hasSandbox ? "only sandboxed" : "no")
                            + " pods, because it does not report user namespaces; lower --require-isolation, or use containerd 2.0 and Linux 6.3 or later");
        }
        return Optional.empty();
    }
}
