// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.registration;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.machine.Json;
import net.statemesh.node.AgentConfig;
import net.statemesh.node.preflight.Capabilities;
import net.statemesh.node.preflight.Kvm;

/** Builds a node's labels, annotations and capacity from its capabilities. */
public final class NodeDescription {
    /** The annotation that holds the {@link Capabilities} as JSON. */
    public static final String CAPABILITIES = ApiGroup.GROUP + "/capabilities";

    private static final int MAX_PODS = 110;
    private static final int MILLIS_PER_CORE = 1_000;

    private NodeDescription() {}

    /** Returns the node's labels. Configured labels override detected ones. */
    public static Map<String, String> labels(AgentConfig config, Capabilities found) {
        Map<String, String> labels = new HashMap<>(hardwareLabels(found));
        labels.put(Labels.HOSTNAME, config.nodeName());
        labels.put("kubernetes.io/arch", "amd64");
        labels.put("kubernetes.io/os", "linux");
        labels.put(Labels.ZONE, config.zone());
        labels.putAll(config.labels());
        return labels;
    }

    public static Map<String, String> hardwareLabels(Capabilities found) {
        Map<String, String> labels = new HashMap<>();
        labels.put(Labels.NODE_CLASS, found.nodeClass().toString());
        labels.put(Labels.NODE_ADDRESS, found.publicAddress() ? "public" : "private");
        labels.put(Labels.NODE_VIRTUALISATION, String.valueOf(found.hardwareVirtualisation()));
        labels.put(Labels.NODE_DISK, found.dataDisk());
        if (!found.gpus().isEmpty()) {
            labels.put(Labels.NODE_GPU, String.valueOf(found.gpus().size()));
        }
        found.cpuFeatures().forEach(feature -> labels.put(Labels.NODE_CPU_FEATURE_PREFIX + feature, "true"));
        return labels;
    }

    public static Map<String, String> annotations(Capabilities found, boolean hasWalls) {
        return Map.of(CAPABILITIES, Json.text(found), Annotations.WALLS, String.valueOf(hasWalls));
    }

    public static Map<String, Quantity> capacity(AgentConfig config, Capabilities found) {
        long cpuMillis = config.cpuMillis() == null ? (long) found.cores() * MILLIS_PER_CORE : config.cpuMillis();
        long memory = config.memoryBytes() == null ? found.memoryBytes() : config.memoryBytes();
        Map<String, Quantity> capacity = new HashMap<>(Map.of(
                "cpu",
                Quantities.ofCpuMillis(cpuMillis),
                "memory",
                Quantities.ofBytes(memory),
                "ephemeral-storage",
                Quantities.ofBytes(found.dataDiskBytes()),
                "pods",
                new Quantity(String.valueOf(MAX_PODS))));
        if (found.hardwareVirtualisation()) {
            capacity.put(VirtualMachine.KVM_RESOURCE, new Quantity(String.valueOf(Kvm.UNITS)));
        }
        return Map.copyOf(capacity);
    }
}
