// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import net.statemesh.dns.ServiceNames;
import org.junit.jupiter.api.Test;

class ServiceLinksTest {

    private static final List<ServiceNames.Endpoint> SERVER =
            List.of(new ServiceNames.Endpoint("10.64.0.1", "", List.of(new ServiceNames.Port("https", "tcp", 6440))));
    private static final List<ServiceNames> ZONE = List.of(
            service("default", "kubernetes", "10.64.192.0", new ServiceNames.Port("https", "tcp", 443)),
            service("shop", "my-db", "10.64.200.1", new ServiceNames.Port("sql-main", "tcp", 5432)),
            service("other", "theirs", "10.64.200.2", new ServiceNames.Port("", "tcp", 80)));

    @Test
    void podIsToldOfTheApiAndOfItsOwnNamespace() {
        assertThat(ServiceLinks.of(pod().build(), ZONE))
                .containsEntry("KUBERNETES_SERVICE_HOST", "10.64.192.0")
                .containsEntry("KUBERNETES_SERVICE_PORT", "443")
                .containsEntry("MY_DB_SERVICE_PORT_SQL_MAIN", "5432")
                .containsEntry("MY_DB_PORT", "tcp://10.64.200.1:5432")
                .containsEntry("MY_DB_PORT_5432_TCP_ADDR", "10.64.200.1")
                .doesNotContainKey("THEIRS_SERVICE_HOST");
    }

    @Test
    void withoutLinksThereIsStillTheApiButNotForApplications() {
        PodBuilder pod = pod().editSpec()
                .withEnableServiceLinks(false)
                .withAutomountServiceAccountToken(false)
                .endSpec();
        assertThat(ServiceLinks.of(pod.build(), ZONE).keySet())
                .isNotEmpty()
                .allMatch(name -> name.startsWith("KUBERNETES_"));

        Pod replica = pod.editMetadata()
                .addToLabels(net.statemesh.api.Labels.APPLICATION, "shop")
                .endMetadata()
                .build();
        assertThat(ServiceLinks.of(replica, ZONE)).isEmpty();
    }

    @Test
    void nodeWithoutAddressesForServicesNamesTheServerItself() {
        ServiceNames headless = new ServiceNames("default", "kubernetes", List.of(), "", List.of(), SERVER);

        assertThat(ServiceLinks.of(pod().build(), List.of(headless)))
                .containsEntry("KUBERNETES_SERVICE_HOST", "10.64.0.1")
                .containsEntry("KUBERNETES_SERVICE_PORT", "6440");
    }

    private static PodBuilder pod() {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .endMetadata()
                .withNewSpec()
                .endSpec();
    }

    private static ServiceNames service(String namespace, String name, String address, ServiceNames.Port port) {
        return new ServiceNames(namespace, name, List.of(address), "", List.of(port), List.of());
    }
}
