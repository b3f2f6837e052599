// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;

/** The public addresses of a zone's control machines, each of which has an API server, a router and a registry. */
public final class ControlAddresses {
    /** Their key in the zone's ConfigMap. Other kinds of zone do not have it. */
    public static final String KEY = "controlMachines";

    public static final int REGISTRY_PORT = 5000;

    private ControlAddresses() {}

    public static List<String> parse(String value) {
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }
}
