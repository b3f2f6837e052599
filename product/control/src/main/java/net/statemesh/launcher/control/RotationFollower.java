// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.launcher.folder.ZoneFolder;

/** Takes one control machine to the phase that {@link ZoneRotation} has ordered, and confirms it. */
public record RotationFollower(Supplier<ControlPlane> plane, ZoneFolder folder) {
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ACTIVE_INTERVAL = Duration.ofSeconds(2);

    /** Returns when to call it again. An interrupted phase resumes without the API server, which may need it to start. */
    public Duration follow(Supplier<KubernetesClient> administrator) throws IOException {
        KeyRotation own = KeyRotation.in(folder).orElse(null);
        if (own == null || (own.confirmed() && own.phase() == RotationPhase.FINISHED)) {
            return IDLE_INTERVAL;
        }
        ControlMachine machine = ControlMachine.read(folder);
        if (machine.record().phase() != ControlRecord.Phase.ESTABLISHED) {
            return IDLE_INTERVAL;
        }
        if (!own.confirmed() && own.phase() != RotationPhase.FINISHED) {
            try (Closeable _ = ControlLock.take(folder)) {
                new CertificateRenewal(plane.get()).run(machine);
                own.save(folder, own.phase(), true);
            }
            return Duration.ZERO;
        }
        RotationStore store = new RotationStore(administrator.get());
        Map<String, String> data = store.read();
        String key = RotationStore.CONFIRMATION + machine.name();
        if (own.id().equals(data.get(RotationStore.ID))
                && !own.proof(key, own.phase()).equals(data.get(key))) {
            store.put(key, own.proof(key, own.phase()));
        }
        RotationPhase ordered =
                own.proven(data, RotationStore.ORDER + machine.name()).orElse(own.phase());
        if (own.phase().isBefore(ordered)) {
            new ControlPeers(plane.get(), machine).requireSafeRestart();
            change(own, ordered, false);
            return Duration.ZERO;
        }
        if (!own.confirmed()) {
            change(own, own.phase(), true);
        }
        return ACTIVE_INTERVAL;
    }

    private void change(KeyRotation own, RotationPhase phase, boolean isConfirmed) throws IOException {
        try (Closeable _ = ControlLock.take(folder)) {
            if (KeyRotation.in(folder).equals(Optional.of(own))) {
                own.save(folder, phase, isConfirmed);
            }
        }
    }
}
