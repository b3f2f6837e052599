// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.RuntimeVersions;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.protocol.Messages;

/** Refuses a new node that reports a vulnerable container runtime, or none. It prevents mistakes, but a machine can lie. */
final class RuntimeAdmission {
    private RuntimeAdmission() {}

    static void check(KubernetesClient client, MachineEntry entry, Messages.Enroll request) {
        if (entry.grant().isPresent() || entry.edgeAddress().isPresent()) {
            return;
        }
        Optional<String> problem = RuntimeVersions.of(
                        program -> request.hardware().getOrDefault(program, ""))
                .problem();
        if (problem.isPresent() && isRefused(client)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.VULNERABLE_RUNTIME,
                    "the zone refuses this machine, because " + problem.get() + ".",
                    "with the zone's release of StateMesh, " + RuntimeVersions.REMEDY,
                    "or ask the zone's administrator to repeat 'statemesh zone create' with --allow-vulnerable-runtimes");
        }
    }

    private static boolean isRefused(KubernetesClient client) {
        ConfigMap settings = client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .get();
        if (settings == null) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE,
                    "the zone's settings are missing, so it cannot judge this machine's container runtime.");
        }
        return Boolean.TRUE.equals(ZoneSettings.from(settings).refuseVulnerableRuntimes());
    }
}
