// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.node.cri.wire.Container;
import net.statemesh.node.cri.wire.ContainerFilter;
import net.statemesh.node.cri.wire.SnapshotRequest;
import net.statemesh.node.cri.wire.SnapshotsGrpc;

/** Reads the unpacked layers below containers from containerd. CRI reports only the compressed size of an image. */
public final class ImageLayers {
    public record Layer(String id, long bytes) {}

    private static final int PARENT_FIELD = 3;
    private static final int ACTIVE_KEY_FIELD = 3;
    private static final int LABELS_FIELD = 4;

    private final CriChannel channel;
    private final SnapshotsGrpc.SnapshotsBlockingStub snapshots;

    public ImageLayers(CriChannel channel) {
        this.channel = channel;
        snapshots = SnapshotsGrpc.newBlockingStub(channel.inCriNamespace());
    }

    /** Returns the layers of running and exited containers by pod UID. */
    public Map<String, Set<Layer>> byPod() {
        Map<String, String> parents = parents();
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

    /** Returns the parent of each snapshot, which is empty for a lowest layer. */
    public Map<String, String> parents() {
        return CriCalls.call("list snapshots", snapshots, CriCalls.LIGHT, ImageLayers::list);
    }

    /** Creates empty layers with these chain IDs, lowest first, which a pull then skips. */
    public void createEmpty(List<String> chain) {
        String parent = "";
        for (String id : chain) {
            create("Prepare", "empty-" + id, PARENT_FIELD, parent);
            create("Commit", id, ACTIVE_KEY_FIELD, "empty-" + id);
            parent = id;
        }
    }

    private void create(String method, String name, int field, String value) {
        UnknownFieldSet request = pair("overlayfs", name)
                .mergeLengthDelimitedField(field, ByteString.copyFromUtf8(value))
                .mergeLengthDelimitedField(
                        LABELS_FIELD,
                        pair("containerd.io/gc.root", "true").build().toByteString())
                .build();
        CriCalls.callByNumber(channel.inCriNamespace(), SnapshotsGrpc.SERVICE_NAME, method, request, CriCalls.HEAVY);
    }

    private static UnknownFieldSet.Builder pair(String first, String second) {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(1, ByteString.copyFromUtf8(first))
                .mergeLengthDelimitedField(2, ByteString.copyFromUtf8(second));
    }

    private static Map<String, String> list(SnapshotsGrpc.SnapshotsBlockingStub stub) {
        Map<String, String> parents = new HashMap<>();
        stub.list(request(""))
                .forEachRemaining(
                        page -> page.getSnapshotsList().forEach(each -> parents.put(each.getName(), each.getParent())));
        return parents;
    }

    public Layer measure(String id) {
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
