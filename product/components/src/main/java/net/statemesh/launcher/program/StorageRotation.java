// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.machine.FileTree;
import net.statemesh.volumes.RecoveryKeys;
import net.statemesh.volumes.cluster.ControlMembership;

/** Creates and replaces the keys of the storage services from a control machine. */
public final class StorageRotation {
    private StorageRotation() {}

    /** The first backup needs it, and the volume controller may not have created it yet. */
    public static void ensureRecoveryKey(KubernetesClient administrator) {
        new RecoveryKeys(administrator, Clock.systemUTC()).ensure();
    }

    /** Afterwards, the old keys and earlier backups cannot open the keys of new volumes. */
    public static void replaceRecoveryKey(KubernetesClient administrator) {
        new RecoveryKeys(administrator, Clock.systemUTC()).rotate();
    }

    public static void replaceAuthority(ControlMachine machine, KubernetesClient administrator) throws IOException {
        Path keys = Files.createTempDirectory(machine.home(StorageProgram.CONTROL_NAME), "authority");
        try {
            ControlMembership.replaceAuthority(administrator, keys, Clock.systemUTC());
        } finally {
            FileTree.remove(keys);
        }
    }
}
