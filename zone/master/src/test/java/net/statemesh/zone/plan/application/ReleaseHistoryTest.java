// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseSpec;
import org.junit.jupiter.api.Test;

class ReleaseHistoryTest {
    private static final ApplicationSpec CLEAR = with(EnvVariable.of("TOKEN", "value"));
    private static final ApplicationSpec SECRET =
            with(new EnvVariable("TOKEN", null, new EnvVariable.SecretKey("shop", "TOKEN")));

    @Test
    void secretStaysWhenTheRollbackCanRemoveAVolumeInstead() {
        ApplicationSpec failed = SECRET.toBuilder()
                .volumes(List.of(new Mounts.Volume("data", "/data", null, null, false)))
                .build();

        assertThat(ReleaseHistory.restored(release(failed), release(CLEAR))).isEqualTo(SECRET);
    }

    @Test
    void valueReturnsWhenOnlyItsSecretCanBeTheCause() {
        assertThat(ReleaseHistory.restored(release(SECRET), release(CLEAR))).isEqualTo(CLEAR);
    }

    private static ApplicationSpec with(EnvVariable variable) {
        return ApplicationSpec.of(ContainerSpec.of("web", "shop:1").withEnv(List.of(variable)))
                .build();
    }

    private static Release release(ApplicationSpec template) {
        Release release = new Release();
        release.setSpec(new ReleaseSpec("shop", 1L, 1L, Revision.of(template), null, template));
        return release;
    }
}
