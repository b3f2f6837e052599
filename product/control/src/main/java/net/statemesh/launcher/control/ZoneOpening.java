// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.zone.exact.ServerSideApply;

/** Reads and changes the terms on which a zone admits machines without an invitation. */
public record ZoneOpening(KubernetesClient administrator) {
    public Optional<OpenTerms> terms() {
        return OpenTerms.of(settings());
    }

    /** Returns the settings of a zone that can verify bonds, publish its endpoint and confine unvouched nodes. */
    public ZoneSettings requireSupported() {
        ZoneSettings zone = ZoneSettings.from(settings());
        if (!OwnChain.hasFullNodes(zone)
                && OwnChain.validator(zone, ControlMembers.read(administrator)).isEmpty()) {
            throw unsupported();
        }
        if (new ReleaseStore(administrator)
                        .controlMachines().stream()
                                .map(machine -> machine.versions().release())
                                .distinct()
                                .count()
                > 1) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "the zone cannot be opened while its control machines run different releases.",
                    "statemesh zone upgrade --status");
        }
        return zone;
    }

    public static StateMeshException unsupported() {
        return EnrollmentErrors.error(
                EnrollmentErrors.CLOSED,
                "only a zone whose control machines run its own chain or follow a shared network can be opened.",
                "in such a zone, run this command on a control machine",
                "otherwise, invite each machine: statemesh zone invite");
    }

    /** The key has its own field manager, so that a change of the other settings keeps it. */
    public void store(OpenTerms terms) {
        ConfigMap key = new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP))
                .addToData(OpenTerms.KEY, terms.text())
                .build();
        administrator.resource(key).patch(ServerSideApply.as("statemesh-open-terms"), key);
    }

    private ConfigMap settings() {
        return administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .require();
    }
}
