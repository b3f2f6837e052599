// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.machine.FileTree;
import net.statemesh.volumes.cluster.ControlMembership;

/** Calls {@link ControlMembership#replaceAuthority} from a control machine. */
public final class StorageRotation {
    private StorageRotation() {}

    public static void run(ControlMachine machine, KubernetesClient administrator) throws IOException {
        Path keys = Files.createTempDirectory(machine.home(StorageProgram.CONTROL_NAME), "authority");
        try {
            ControlMembership.replaceAuthority(administrator, keys, Clock.systemUTC());
        } finally {
            FileTree.remove(keys);
        }
    }
}
