// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.nio.file.Path;

/** The run-time files of an enrolled node's containerd. */
public final class ContainerdPaths {
    public static final Path STATE = Path.of("/run/statemesh/containerd");
    public static final Path SOCKET = STATE.resolve("containerd.sock");

    /** The node service's proxy for the image service. */
    public static final Path IMAGES_SOCKET = STATE.resolve("images.sock");

    private ContainerdPaths() {}
}
