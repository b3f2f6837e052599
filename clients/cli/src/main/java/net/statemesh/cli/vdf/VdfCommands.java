// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vdf;

import net.statemesh.cli.CommandEntry;

/** The group {@code vdf}. */
public final class VdfCommands {
    private VdfCommands() {}

    public static CommandEntry group() {
        return CommandEntry.group(
                "vdf",
                "Compute, verify and benchmark Time Tower proofs.",
                CommandEntry.leaf(
                        "bench", "Measure the squarings per second of each available backend.", BenchCommand::new),
                CommandEntry.leaf("prove", "Evaluate the VDF and write its proof.", ProveCommand::new),
                CommandEntry.leaf(
                        "verify", "Verify a proof. The exit code is 0 only if it is valid.", VerifyCommand::new));
    }
}
