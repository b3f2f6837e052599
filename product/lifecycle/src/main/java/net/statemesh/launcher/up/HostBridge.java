// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** Runs the development bridge of a zone on upstream Kubernetes. It runs on the host, because it belongs to none of the zone's machines. */
final class HostBridge {
    private HostBridge() {}

    /** Does nothing for a zone without a bridge. */
    static void start(Site site, String searchPath, Progress progress, Clock clock) throws IOException {
        for (Component bridge : Programs.DEV_BRIDGE.components(site)) {
            Launch launch = new Launch(site, Product.running(), searchPath);
            bridge.writeFiles();
            List<ComponentSpec> specs = List.of(bridge.spec(launch));
            new SupervisorProcess(site.folder())
                    .ensure(new SupervisorConfig(site.folder().root().toString(), specs), launch.supervisor(), clock);
            try (ApiClient api = new ApiClient(Kubeconfig.read(site.folder().kubeconfig()))) {
                new Readiness(site.folder(), specs, clock, text -> progress.doing("waiting", text))
                        .await(bridge.name(), () -> bridge.missing(api));
            }
            Programs.DEV_BRIDGE
                    .progress(site, UnaryOperator.identity())
                    .ifPresent(line -> progress.done(line.title(), line.detail()));
        }
    }
}
