// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.datapath.kernel.Perimeter;
import net.statemesh.datapath.kernel.Place;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.event.EventSink;
import net.statemesh.node.network.ZoneRanges;

/**
 * The {@link PodDatapath} of StateMesh's own agent, which asks the container runtime for the interfaces of running
 * pods. If the eBPF programs cannot be loaded, {@link IsolationGuard} limits which pods the node runs.
 */
public final class NodeWalls extends PodDatapath {
    private final ContainerRuntime runtime;

    /**
     * Takes over the programs and maps of the previous agent.
     *
     * @param folder where the kernel's maps are pinned
     * @param pods the pods of this node
     */
    public NodeWalls(
            Place place, Path folder, ContainerRuntime runtime, Supplier<Collection<Pod>> pods, EventSink events) {
        this(place, folder, runtime, pods, events, () -> Optional.of(Set.of()));
    }

    /**
     * The same in a zone where other nodes may lack enforcement.
     *
     * @param unprotected as {@link IsolationGuard#unprotectedProjects()}; call {@link #refresh()} when it changes
     */
    public NodeWalls(
            Place place,
            Path folder,
            ContainerRuntime runtime,
            Supplier<Collection<Pod>> pods,
            EventSink events,
            Supplier<Optional<Set<String>>> unprotected) {
        super(place, Perimeter.ofLocalZone(place), folder, runtime::links, pods, events, unprotected);
        this.runtime = runtime;
    }

    /**
     * Returns the network configuration of a node in a local zone.
     *
     * @param podCidr its pod range, whose first usable address is the gateway
     */
    public static Place place(String podCidr, String address) {
        Ipv4Range pods = Ipv4Range.of(podCidr);
        return new Place(
                ZoneRanges.ofZone(pods),
                ZoneRanges.ofNodes(Ipv4Range.of(address)),
                new Ipv4Range(pods.first() + 1, Integer.SIZE));
    }

    /** Ensures that the interface which the runtime reports is filtered, even if another CNI plugin has created it. */
    public void connected(Pod pod, String sandboxId) {
        if (stand()) {
            attach(
                    pod,
                    runtime.link(sandboxId)
                            .orElseThrow(() -> notEnforced("the runtime reports no network interface for it", null)));
        }
    }
}
