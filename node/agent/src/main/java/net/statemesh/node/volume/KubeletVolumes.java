// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;
import net.statemesh.node.cri.CriChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The CSI volumes that an upstream kubelet has mounted. */
public final class KubeletVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletVolumes.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private KubeletVolumes() {}

    /** Flushes and releases them after the kubelet and its containers have stopped. The next kubelet mounts them again. */
    public static void unmountAll(Path kubeletFolder) throws IOException, InterruptedException {
        Path pods = kubeletFolder.toRealPath().resolve("pods");
        for (Mount mount : Mount.all().reversed()) {
            String point = mount.point().toString();
            if (mount.point().startsWith(pods)
                    && (point.contains("/kubernetes.io~csi/") || point.contains("/volume-subpaths/"))) {
                SystemProgram.Result result = SystemProgram.of(
                                List.of("umount", "--no-canonicalize", "--internal-only", point))
                        .limit(TIMEOUT)
                        .run();
                if (!result.succeeded()) {
                    LOG.warn("event=not-unmounted cause=\"{}\"", result.output().strip());
                }
            }
        }
        for (Path driver : FileTree.entries(kubeletFolder.resolve("plugins/kubernetes.io/csi"))) {
            for (Path volume : FileTree.entries(driver)) {
                unstage(volume, kubeletFolder.resolve("plugins_registry/" + driver.getFileName() + ".sock"));
            }
        }
    }

    private static void unstage(Path volume, Path socket) {
        Path record = volume.resolve("vol_data.json");
        if (Files.notExists(record)) {
            return;
        }
        try (CriChannel channel = CriChannel.open(socket)) {
            String handle = Json.standard()
                    .readTree(record.toFile())
                    .path("volumeHandle")
                    .asText();
            NodeGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(TIMEOUT)
                    .nodeUnstageVolume(Csi.VolumeAtPath.newBuilder()
                            .setVolumeId(handle)
                            .setPath(volume.resolve("globalmount").toString())
                            .build());
            LOG.info("event=volume-released volume={}", handle);
        } catch (IOException | StatusRuntimeException e) {
            LOG.warn("event=volume-not-released path={} cause=\"{}\"", volume, e.getMessage());
        }
    }
}
