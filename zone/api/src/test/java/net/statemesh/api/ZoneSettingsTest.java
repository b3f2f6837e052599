// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "statemesh.net/zone=prod", "zone=prod,!gpu,tier!=test", "zone", "zone="})
    void nodesAreChosenByLabels(String nodes) {
        ZoneSettings settings = new ZoneSettings("prod", "example.net", 443, 80, "", nodes);
        assertThat(ZoneSettings.from(settings.toConfigMap())).isEqualTo(settings);
    }

    /** The API server would refuse it each time it is asked for nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"=prod", "zone=prod,", "zone in (a", "zone=a=b", "zone prod", ","})
    void whatIsNoSelectorIsRefused(String nodes) {
        assertThatThrownBy(() -> new ZoneSettings("prod", "example.net", 443, 80, "", nodes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(nodes);
    }

    @Test
    void alertDelayIsOptionalAndSurvivesTheConfigMap() {
        assertThat(withAlertDelay("10").toConfigMap().getData()).containsEntry("alertDelaySeconds", "10");
        ConfigMap without = new ZoneSettings("z", "example.test", 443, 80, "").toConfigMap();
        assertThat(ZoneSettings.from(without).alertDelaySeconds()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9", "601", "30s", ""})
    void alertDelayOutsideItsBoundsIsRefused(String value) {
        assertThatThrownBy(() -> withAlertDelay(value))
                .hasMessageContaining("alertDelaySeconds must be a number from 10 to 600");
    }

    private static ZoneSettings withAlertDelay(String value) {
        return ZoneSettings.from(new ZoneSettings("z", "example.test", 443, 80, "")
                .toConfigMap()
                .edit()
                .addToData(ZoneSettings.ALERT_DELAY_SECONDS, value)
                .build());
    }

    @Test
    void aZoneThatUsesAllNodesSaysNothingOfThem() {
        assertThat(new ZoneSettings("prod", "example.net", 443, 80, "")
                        .toConfigMap()
                        .getData())
                .doesNotContainKey("nodes");
    }
}
