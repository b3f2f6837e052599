// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vdf;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.vdf.Backend;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --backend}. */
final class BackendOption {
    @Option(
            names = "--backend",
            paramLabel = "NAME",
            description =
                    "Backend: ${COMPLETION-CANDIDATES} (default: the fastest available). All produce the same proof.")
    @Nullable
    private Backend backend;

    Backend backend() {
        Backend chosen = backend == null ? Backend.fastest() : backend;
        if (!chosen.isAvailable()) {
            throw new StateMeshException(
                    VdfErrors.BACKEND,
                    "--backend " + chosen + " needs " + chosen.needs() + ", which this machine does not have.",
                    "--backend java",
                    "install libgmp10");
        }
        return chosen;
    }
}
