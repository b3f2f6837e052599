// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;

/**
 * The NetworkPolicy with which masters test the network plugin of an existing cluster. It closes the console's status
 * port to masters, and leaves its other port open.
 */
public final class IsolationTestPolicy {
    public static final String NAME = "statemesh-isolation-test";
    public static final int OPEN_PORT = ConsoleNames.POD_PORT;
    public static final int CLOSED_PORT = ZonePods.STATUS_PORT;

    private IsolationTestPolicy() {}

    public static NetworkPolicy build() {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(NAME)
                .addToLabels(Labels.MANAGED_BY, "statemesh")
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(ZonePods.labels(ConsoleNames.NAME))
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .withPorts(tcp(OPEN_PORT))
                .endIngress()
                .addNewIngress()
                .withPorts(tcp(CLOSED_PORT))
                .addNewFrom()
                .withNewNamespaceSelector()
                .endNamespaceSelector()
                .withNewPodSelector()
                .withMatchExpressions(new LabelSelectorRequirement(ZonePods.PART, "NotIn", List.of(Roles.MASTER)))
                .endPodSelector()
                .endFrom()
                .endIngress()
                .endSpec()
                .build();
    }

    private static NetworkPolicyPort tcp(int port) {
        return new NetworkPolicyPort(null, new IntOrString(port), "TCP");
    }
}
