// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import net.statemesh.cluster.service.SystemdServices;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.SystemProgram;

/** Control machines in temporary folders, on which no process runs. */
public final class TestMachines {
    private TestMachines() {}

    /** Reads a record of format 1, and issues the keys and certificates of a new zone. */
    public static ControlMachine established(Path root, Instant now) throws IOException {
        Files.writeString(Files.createDirectories(root).resolve("control.json"), """
                {"format": 1, "phase": "CREATING", "behindNat": false, "range": "10.32.0.0/11", "ownChain": true, "binaries": "/nowhere", "peers": [],
                 "self": {"name": "control-1", "number": 1, "address": "192.0.2.1", "meshAddress": "10.32.0.1"},
                 "settings": {"name": "z", "domain": "example.test", "httpsPort": 443, "httpPort": 80, "registry": "192.0.2.1:5000", "nodes": ""}}
                """);
        ControlMachine machine = ControlMachine.read(new ZoneFolder(root));
        plane(root, now).issueCertificates(machine);
        return machine.save(machine.record().withPhase(ControlRecord.Phase.ESTABLISHED));
    }

    /** Has only the upstream components, and a service manager that fails to start them. */
    public static ControlPlane plane(Path root, Instant now) {
        return new ControlPlane(
                new SystemdServices(root, root, _ -> new SystemProgram.Result(1, false, "", "")),
                _ -> List.of(),
                new ControlProgress(_ -> {}, _ -> {}, Duration.ZERO),
                Clock.fixed(now, ZoneOffset.UTC));
    }
}
