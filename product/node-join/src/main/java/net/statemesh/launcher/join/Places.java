// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Path;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.program.EdgeMachine;

/** Where a node keeps what. The units and scripts in product/packages name the same places. */
public final class Places {
    public static final Path SETTINGS = NodePaths.MACHINE.settings();

    static final Path MEMBERSHIP = SETTINGS.resolve("node.json");
    static final Path TOWER_CONFIG = NodePaths.MACHINE.towerConfig();
    static final Path CLUSTER = SETTINGS.resolve("kubernetes/cluster.json");
    static final Path DATA = NodePaths.MACHINE.data();
    static final Path TOWER = DATA.resolve("tower");
    static final Path STOP_NODE = Path.of("/usr/lib/statemesh/bin/stop-node");

    // The remaining folders are those of an enrolled machine.
    static final Path NODE = NodePaths.MACHINE.node().path();
    static final Path MESH = NodePaths.MACHINE.mesh();
    static final Path EDGE = EdgeMachine.folder(NodePaths.MACHINE);
    static final Path MEMBER = NodePaths.MACHINE.member();
    static final Path NETWORK = NodePaths.MACHINE.network();
    static final Path CNI = NodePaths.MACHINE.cni();
    static final Path CONTAINERD = NodePaths.MACHINE.containerd();
    static final Path CONTAINERD_STATE = ContainerdPaths.STATE;
    static final Path KUBELET = NodePaths.MACHINE.kubelet();

    private Places() {}
}
