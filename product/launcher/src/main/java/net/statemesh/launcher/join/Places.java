// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Path;

/** Where a node keeps what. The units and scripts in product/packages name the same places. */
public final class Places {
    public static final Path SETTINGS = Path.of("/etc/statemesh");

    static final Path MEMBERSHIP = SETTINGS.resolve("node.json");
    static final Path TOWER_CONFIG = SETTINGS.resolve("tower.json");
    static final Path KUBERNETES = SETTINGS.resolve("kubernetes");
    static final Path CLUSTER = KUBERNETES.resolve("cluster.json");
    static final Path AUTHORITY = KUBERNETES.resolve("ca.crt");
    static final Path DATA = Path.of("/var/lib/statemesh");
    static final Path TOWER = DATA.resolve("tower");
    static final Path STOP_NODE = Path.of("/usr/lib/statemesh/bin/stop-node");

    private Places() {}
}
