// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.database;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class InheritedBackupsTest {
    @Test
    void givenSettingsWinAndTheSourceNeverTurnsBackupsOff() {
        String recorded = "{\"enabled\": false, \"retentionDays\": 30, \"intervalHours\": 6}";

        assertThat(InheritedBackups.of(recorded, Json.object().put("intervalHours", 24)))
                .isEqualTo(Json.object().put("retentionDays", 30));
    }

    @Test
    void archiveOfAnEarlierReleaseGivesNoSettings() {
        assertThat(InheritedBackups.of("", Json.object())).isEmpty();
    }
}
