// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import net.statemesh.api.ZoneSettings;

/**
 * What an edge machine needs beyond the {@link ZoneProfile}.
 *
 * @param address its public address
 * @param settings the data of the zone's ConfigMap
 * @param publicCa the public CA's certificate in PEM format
 */
public record EdgeProfile(String address, Map<String, String> settings, String publicCa, Secrets secrets) {
    /**
     * The secrets that it shares with the control machines.
     *
     * @param routers authenticates the messages between routers, in hexadecimal
     * @param region the region of the gateway keys; both are empty in a zone without one
     */
    public record Secrets(String routers, String region, String gatewayKeys) {
        @Override
        public String toString() {
            return "Secrets[hidden]";
        }
    }

    public ZoneSettings zone() {
        return ZoneSettings.from(new ConfigMapBuilder().withData(settings).build());
    }
}
