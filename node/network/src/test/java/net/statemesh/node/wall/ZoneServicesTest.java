// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Set;
import net.statemesh.datapath.service.ServicePort;
import net.statemesh.datapath.service.Target;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;

class ZoneServicesTest {
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final Ipv4Range LOCAL = Ipv4Range.of("10.64.1.2/31");

    @Test
    void eachPortLeadsToTheReplicasThatAreReady() {
        assertThat(ZoneServices.of(
                        service(), List.of(slice("a", true, true), slice("b", false, true)), Set.of(), LOCAL))
                .containsExactly(
                        new ServicePort("10.64.200.1", 80, TCP, 0, List.of(new Target("10.64.1.1", 8080))),
                        new ServicePort("10.64.200.1", 53, UDP, 0, List.of(new Target("10.64.1.1", 5353))));
    }

    @Test
    void replicasThatEndServeWhereNoOtherDoes() {
        List<ServicePort> ports =
                ZoneServices.of(service(), List.of(slice("b", false, true), slice("c", false, false)), Set.of(), LOCAL);
        assertThat(ports.getFirst().targets()).containsExactly(new Target("10.64.1.2", 8080));
    }

    @Test
    void replicasOfLostNodesGetNothing() {
        List<ServicePort> ports = ZoneServices.of(
                service(), List.of(slice("a", true, true), slice("b", true, true)), Set.of("node-a"), LOCAL);
        assertThat(ports.getFirst().targets()).containsExactly(new Target("10.64.1.2", 8080));
    }

    @Test
    void aLocalTrafficPolicyKeepsConnectionsOnTheNode() {
        Service local = service();
        local.getSpec().setInternalTrafficPolicy("Local");
        EndpointSlice remote = slice("a", true, true);

        assertThat(ZoneServices.of(local, List.of(remote, slice("b", false, true)), Set.of(), LOCAL)
                        .getFirst()
                        .targets())
                .containsExactly(new Target("10.64.1.2", 8080));
        assertThat(ZoneServices.of(local, List.of(remote), Set.of(), LOCAL)
                        .getFirst()
                        .targets())
                .isEmpty();
    }

    @Test
    void clientsMayStayWithAReplica() {
        Service sticky = new ServiceBuilder(service())
                .editSpec()
                .withSessionAffinity("ClientIP")
                .endSpec()
                .build();
        assertThat(ZoneServices.of(sticky, List.of(), Set.of(), LOCAL))
                .allSatisfy(port -> assertThat(port.stickySeconds()).isEqualTo(10_800))
                .allSatisfy(port -> assertThat(port.targets()).isEmpty());
    }

    @Test
    void servicesWithoutAnAddressAreLeftToTheirNames() {
        Service headless = new ServiceBuilder(service())
                .editSpec()
                .withClusterIP("None")
                .endSpec()
                .build();
        assertThat(ZoneServices.of(headless, List.of(slice("a", true, true)), Set.of(), LOCAL))
                .isEmpty();
    }

    private static Service service() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .withName("shop")
                .endMetadata()
                .withNewSpec()
                .withClusterIP("10.64.200.1")
                .addNewPort()
                .withName("http")
                .withPort(80)
                .withTargetPort(new IntOrString("web"))
                .endPort()
                .addNewPort()
                .withName("dns")
                .withPort(53)
                .withProtocol("UDP")
                .endPort()
                .endSpec()
                .build();
    }

    /** One replica, {@code a} at 10.64.1.1 on node-a and so on; one that serves and is not ready ends. */
    private static EndpointSlice slice(String which, boolean isReady, boolean serves) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .withName("shop-" + which)
                .addToLabels("kubernetes.io/service-name", "shop")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withName("http")
                .withProtocol("TCP")
                .withPort(8080)
                .endPort()
                .addNewPort()
                .withName("dns")
                .withProtocol("UDP")
                .withPort(5353)
                .endPort()
                .addNewEndpoint()
                .withAddresses("10.64.1." + (which.charAt(0) - 'a' + 1))
                .withNodeName("node-" + which)
                .withNewConditions()
                .withReady(isReady)
                .withServing(serves)
                .withTerminating(!isReady)
                .endConditions()
                .endEndpoint()
                .build();
    }
}
