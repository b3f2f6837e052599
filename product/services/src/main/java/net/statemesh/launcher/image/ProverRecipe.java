// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.capacity.proof.ProverPod;

/** The image of the pod that proves a node's capacity. */
final class ProverRecipe implements ServiceRecipe {
    /** Without this library, every node would prove only a part of its CPU. */
    private static final Path GMP = Path.of("/usr/lib/x86_64-linux-gnu/libgmp.so.10");

    @Override
    public String name() {
        return ProverPod.IMAGE;
    }

    @Override
    public void describe(ServiceImageDraft image) throws IOException {
        image.java("capacity-", "machine-", "vdf-", "bcprov-").programs("libgmp10", List.of(GMP));
    }
}
