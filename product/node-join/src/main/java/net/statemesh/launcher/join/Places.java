// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Path;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.mesh.state.MeshFolder;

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

    // The remaining folders are those of an enrolled machine.
    static final Path NODE = SETTINGS.resolve("node");
    static final Path MESH = MeshFolder.DEFAULT;
    static final Path MEMBER = DATA.resolve("member");
    static final Path NETWORK = DATA.resolve("network");
    static final Path CNI = DATA.resolve("cni");
    static final Path CONTAINERD = DATA.resolve("containerd");
    static final Path CONTAINERD_STATE = ContainerdPaths.STATE;
    static final Path KUBELET = Path.of("/var/lib/kubelet");

    private Places() {}
}
