// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.node.cri.CriChannel;

/**
 * Asks CSI drivers for the condition of published volumes. It keeps one connection to each driver until it is closed.
 * For one thread.
 */
final class MountProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Path plugins;
    private final Map<String, CriChannel> drivers = new HashMap<>();

    MountProbe(Path plugins) {
        this.plugins = plugins;
    }

    /** A driver that does not respond reports no failure: mounts outlive its restarts. */
    Optional<String> failure(String driver, String handle, Path target) {
        CriChannel channel = drivers.computeIfAbsent(driver, _ -> CriChannel.open(plugins.resolve(driver + ".sock")));
        try {
            Csi.VolumeStats stats = NodeGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(TIMEOUT)
                    .nodeGetVolumeStats(Csi.VolumeAtPath.newBuilder()
                            .setVolumeId(handle)
                            .setPath(target.toString())
                            .build());
            Csi.VolumeStats.Condition condition = stats.getVolumeCondition();
            return condition.getAbnormal() ? Optional.of(condition.getMessage()) : Optional.empty();
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.NOT_FOUND
                    ? Optional.of("its driver no longer has it mounted")
                    : Optional.empty();
        }
    }

    @Override
    public void close() {
        drivers.values().forEach(CriChannel::close);
    }
}
