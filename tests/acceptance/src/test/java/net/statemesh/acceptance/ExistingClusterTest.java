// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** StateMesh's routers and storage on an existing cluster. The zone leaves the cluster with volumes still mounted. */
@Tag("kubernetes")
class ExistingClusterTest extends ZoneSubjects<KubernetesZone> {
    private static final String[] OPTIONS = {"--storage", "--near-buckets", "--timeout", "600"};

    @Override
    KubernetesZone start() {
        return KubernetesZone.start(OPTIONS);
    }

    @Nested
    @Order(1)
    class Routers extends ClusterRouters {
        Routers() {
            super(zone());
        }
    }

    @Nested
    @ZoneLocks.Alone
    @Tag("soak")
    class OfFiles extends VolumeLife {
        OfFiles() {
            super(zone(), zone().api().getHost());
        }
    }

    @Nested
    @ZoneLocks.Alone
    @Timeout(1200)
    class OfNodes extends ZoneSubject<KubernetesZone> {
        OfNodes() {
            super(zone());
        }

        private String shell(String script) {
            return ok("apps", "exec", "ledger", "--", "sh", "-c", script);
        }

        /** juicedata/juicefs-csi-driver#1640: mounts ended with the driver's pod. */
        @Test
        void filesOutliveAnUpgradeOfAllStorageServicesAndTheirNode() {
            ok("apps", "deploy", "ledger", "--image", image(), "--volume", "data:/data:400Mi");
            assertThat(zone.install(OPTIONS).all()).contains("unchanged");
            assertThat(zone.install().err()).contains("volume default/ledger-data", "give --storage again");

            List<String> containers = Replicas.containers(zone, "ledger");
            zone.admin()
                    .kubectl("rollout", "restart", "-n", "statemesh-system", "daemonset/statemesh-storage")
                    .succeeded();
            int pages = 0;
            do {
                shell("busybox dd if=/dev/urandom of=/data/page-" + pages++ + " bs=64k count=4 conv=fsync");
            } while (zone.admin()
                            .kubectl(
                                    "rollout",
                                    "status",
                                    "-n",
                                    "statemesh-system",
                                    "daemonset/statemesh-storage",
                                    "--timeout=5s")
                            .exitCode()
                    != 0);
            assertThat(Replicas.containers(zone, "ledger")).isEqualTo(containers);

            String sums = shell("busybox sha256sum /data/*");
            String first = awaitReady("ledger", 1).getFirst();
            Instant death = zone.killNode(first);
            await().untilAsserted(() ->
                    assertThat(Replicas.readyOn(zone, "ledger")).hasSize(1).doesNotContain(first));
            System.out.printf(
                    "volume_failover_kubernetes %d ms%n",
                    Duration.between(death, Instant.now()).toMillis());
            assertThat(shell("busybox sha256sum /data/*")).isEqualTo(sums).hasLineCount(pages);

            zone.startNode(first);
            ok("volumes", "snapshot", "ledger-data", "afterwards");
            await().untilAsserted(() ->
                    assertThat(ok("volumes", "info", "ledger-data")).contains("· Healthy"));
        }
    }
}
