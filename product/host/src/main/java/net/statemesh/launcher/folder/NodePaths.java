// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.nio.file.Path;
import net.statemesh.join.client.NodeFolder;

/** The files and folders of an enrolled node. The units and scripts in product/packages name the same paths. */
public record NodePaths(Path settings, Path data, Path kubelet) {
    public static final NodePaths MACHINE =
            new NodePaths(Path.of("/etc/statemesh"), Path.of("/var/lib/statemesh"), Path.of("/var/lib/kubelet"));

    /** Returns the folder with the node's grant and credentials. */
    public NodeFolder node() {
        return new NodeFolder(settings.resolve("node"));
    }

    public Path towerConfig() {
        return settings.resolve("tower.json");
    }

    public Path nodeKey() {
        return data.resolve("tower/node.key");
    }

    public Path mesh() {
        return data.resolve("mesh");
    }

    public Path member() {
        return data.resolve("member");
    }

    public Path network() {
        return data.resolve("network");
    }

    public Path cni() {
        return data.resolve("cni");
    }

    public Path containerd() {
        return data.resolve("containerd");
    }

    /** The storage service starts once this folder exists. */
    public Path storage() {
        return data.resolve("storage");
    }
}
