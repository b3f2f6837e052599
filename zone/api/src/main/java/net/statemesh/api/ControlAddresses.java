// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;

/**
 * The public addresses of a zone's control machines, which run the control plane of a zone from {@code statemesh zone
 * create}. Each has an API server, a router and a registry.
 */
public final class ControlAddresses {
    /**
     * The key of the comma-separated addresses in the zone's ConfigMap. It is absent in a zone without control
     * machines.
     */
    public static final String KEY = "controlMachines";

    public static final int REGISTRY_PORT = 5000;

    private ControlAddresses() {}

    public static List<String> parse(String value) {
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }
}
