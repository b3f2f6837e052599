// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import net.statemesh.launcher.network.NetworkPlan;

/** The loopback ports at which the results of the health checks are served as metrics. */
public final class HealthEndpoint {
    public static final int CONTROL_PORT = 19_636;

    private static final int FIRST_LOCAL_PORT = 19_900;

    private HealthEndpoint() {}

    public static int port(Site site) {
        return FIRST_LOCAL_PORT + site.zone().network() - NetworkPlan.FIRST_OCTET;
    }
}
