// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import java.io.IOException;
import net.statemesh.builder.rootfs.RootFolder;

/** Finds the files that {@code --from} names. Empty text names the build context. */
@FunctionalInterface
interface Sources {
    RootFolder named(String from) throws IOException;
}
