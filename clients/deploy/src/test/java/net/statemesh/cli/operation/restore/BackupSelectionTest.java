// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSelectionTest {
    private static final String URL = "https://store.example/backups/db";

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "20261224, 20261224",
        "2026-12-24, 20261224",
        "2026-12-24 03:15:00 UTC, 20261224T031500",
        "20261224T031500Z-pvc-1, 20261224T031500Z-pvc-1"
    })
    void timeAsItIsShownSelectsTheBackup(String typed, String name) {
        assertThat(BackupSelection.stored(URL, typed).source()).isEqualTo(URL + "#" + name);
    }

    @Test
    void otherTextIsRefused() {
        assertThatThrownBy(() -> BackupSelection.stored(URL, "yesterday"))
                .hasMessageContainingAll("'yesterday'", "2026-12-24");
    }
}
