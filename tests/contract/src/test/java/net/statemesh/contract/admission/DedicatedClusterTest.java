// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.RealKubernetes;
import net.statemesh.zone.install.ZoneInstaller;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kubernetes")
class DedicatedClusterTest extends CommonPolicies {
    @Override
    Engine start(Path folder) {
        return RealKubernetes.startDedicated(folder);
    }

    @Override
    ZoneInstaller target(ZoneInstaller installer) {
        return installer.onControlMachines();
    }

    @Test
    void releaseNamesTheAuthenticatedUser() {
        zone.owner
                .create(APPLICATIONS, APPLICATION, "name: signed, annotations: {statemesh.net/author: bob}", "")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice"));

        Answer scaled = zone.administrator
                .merge(APPLICATIONS + "/signed", "{metadata: {annotations: null}, spec: {replicas: 2}}")
                .succeeded();
        assertThat(scaled.text("/metadata/annotations/statemesh.net~1author")).endsWith(":alice");

        zone.administrator
                .merge(APPLICATIONS + "/signed", "{spec: {restartNonce: again}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice", "admin"));
    }

    private List<String> authors() {
        return zone.releases("shop").stream()
                .map(Release::getSpec)
                .filter(spec -> spec.application().equals("signed"))
                .map(ReleaseSpec::changedBy)
                .toList();
    }

    @Nested
    class Nodes extends NodeGrants {
        Nodes() {
            super(zone);
        }
    }

    @Nested
    class Restrictions extends OwnerRestrictions {
        Restrictions() {
            super(zone);
        }
    }

    @Nested
    class Workloads extends OwnerWorkloads {
        Workloads() {
            super(zone);
        }
    }
}
