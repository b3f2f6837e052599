// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import net.statemesh.node.cri.wire.Container;
import net.statemesh.node.cri.wire.ContainerFilter;
import net.statemesh.node.cri.wire.SnapshotRequest;
import net.statemesh.node.cri.wire.SnapshotsGrpc;

/** Reads the unpacked layers below containers from containerd. CRI reports only the compressed size of an image. */
public final class ImageLayers {
    public record Layer(String id, long bytes) {}

    private final CriChannel channel;
    private final SnapshotsGrpc.SnapshotsBlockingStub snapshots;

    public ImageLayers(CriChannel channel) {
        this.channel = channel;
        snapshots = SnapshotsGrpc.newBlockingStub(channel.inCriNamespace());
    }

    /** Returns the layers of running and exited containers by pod UID. */
    public Map<String, Set<Layer>> byPod() {
        Map<String, String> parents = CriCalls.call("list snapshots", snapshots, CriCalls.LIGHT, ImageLayers::parents);
        Map<String, Layer> measured = new HashMap<>();
        Map<String, Set<Layer>> pods = new HashMap<>();
        for (Container container : new CriRuntime(channel).containers(ContainerFilter.getDefaultInstance())) {
            Set<Layer> layers =
                    pods.computeIfAbsent(container.getLabelsOrDefault(Labels.POD_UID, ""), _ -> new HashSet<>());
            for (String id = parents.get(container.getId()); id != null && !id.isEmpty(); id = parents.get(id)) {
                layers.add(measured.computeIfAbsent(id, this::measure));
            }
        }
        return pods;
    }

    private static Map<String, String> parents(SnapshotsGrpc.SnapshotsBlockingStub stub) {
        Map<String, String> parents = new HashMap<>();
        stub.list(request(""))
                .forEachRemaining(
                        page -> page.getSnapshotsList().forEach(each -> parents.put(each.getName(), each.getParent())));
        return parents;
    }

    private Layer measure(String id) {
        return new Layer(
                id,
                CriCalls.call("measure a layer", snapshots, CriCalls.LIGHT, s -> s.usage(request(id)))
                        .getSize());
    }

    private static SnapshotRequest request(String key) {
        return SnapshotRequest.newBuilder()
                .setSnapshotter("overlayfs")
                .setKey(key)
                .build();
    }
}
