// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.registration;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a node that stay constant while its agent runs.
 *
 * @param annotations for example the capabilities as JSON
 * @param capacity by resource name
 * @param runtimeVersion for example {@code containerd://1.6.20}
 * @param policyFailure why the node does not enforce network policies; empty when it does
 */
public record NodeFacts(
        String name,
        String address,
        int port,
        String podCidr,
        Map<String, String> labels,
        Map<String, String> annotations,
        Map<String, Quantity> capacity,
        String runtimeVersion,
        String kernelVersion,
        String osImage,
        String machineId,
        String bootId,
        Optional<String> policyFailure) {

    public NodeFacts(
            String name,
            String address,
            int port,
            String podCidr,
            Map<String, String> labels,
            Map<String, String> annotations,
            Map<String, Quantity> capacity,
            String runtimeVersion,
            String kernelVersion,
            String osImage,
            String machineId,
            String bootId) {
        this(
                name,
                address,
                port,
                podCidr,
                labels,
                annotations,
                capacity,
                runtimeVersion,
                kernelVersion,
                osImage,
                machineId,
                bootId,
                Optional.empty());
    }
}
