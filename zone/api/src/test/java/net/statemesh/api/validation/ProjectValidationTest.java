// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import net.statemesh.api.application.Priority;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.project.ProjectSpec;
import org.junit.jupiter.api.Test;

class ProjectValidationTest {
    @Test
    void memoryForAProjectIsEnoughForAContainerOrNone() {
        assertThat(check("512m"))
                .singleElement()
                .satisfies(
                        violation -> assertThat(violation.sentence())
                                .startsWith(
                                        "spec.quota.memory is '512m': the accepted value is a size with its unit, at least 6Mi, for example 512Mi"));
        assertThat(check("0")).isEmpty();
        assertThat(check("2Gi")).isEmpty();
        assertThat(ProjectValidation.check(ProjectSpec.ownedBy("alice"))).isEmpty();
    }

    private static List<Violation> check(String memory) {
        ProjectQuota quota = new ProjectQuota(null, new Quantity(memory), null, null);
        return ProjectValidation.check(new ProjectSpec(null, Profile.CLOUD, quota, Priority.NORMAL, null));
    }
}
