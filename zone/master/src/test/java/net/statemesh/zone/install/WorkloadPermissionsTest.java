// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import java.util.List;
import net.statemesh.api.Annotations;
import org.junit.jupiter.api.Test;

class WorkloadPermissionsTest {
    @Test
    void nobodyMayWriteWorkloadsOnAnExistingCluster() {
        assertThat(groups(Roles.master())).doesNotContain("apps", "batch");
        assertThat(Roles.projectOwner().getRules())
                .filteredOn(rule -> rule.getApiGroups().contains("apps")
                        || rule.getApiGroups().contains("batch"))
                .allSatisfy(rule -> assertThat(rule.getVerbs()).containsExactly("list"));
        assertThat(ZoneManifests.namespace().getMetadata().getAnnotations()).doesNotContainKey(Annotations.ENGINE);

        assertThat(groups((ClusterRole) ZoneManifests.onOwnEngine(Roles.master())))
                .contains("apps", "batch");
        assertThat(ZoneManifests.onOwnEngine(Roles.ingress())).isEqualTo(Roles.ingress());
    }

    private static List<String> groups(ClusterRole role) {
        return role.getRules().stream()
                .flatMap(rule -> rule.getApiGroups().stream())
                .toList();
    }
}
