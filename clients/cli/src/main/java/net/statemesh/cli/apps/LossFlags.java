// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.EnumSet;
import java.util.Set;
import net.statemesh.cli.deploy.Loss;
import picocli.CommandLine.Option;

/** Mixin: the flags with which a deploy asks for what is otherwise refused. */
final class LossFlags {
    @Option(
            names = "--remove-guards",
            description = "Allow manifests to remove a password, client certificate or address list from a path.")
    private boolean removeGuards;

    @Option(
            names = "--replace-volumes",
            description = "Allow an empty volume or file system to replace a mounted one, which keeps its data.")
    private boolean replaceVolumes;

    Set<Loss> accepted() {
        Set<Loss> accepted = EnumSet.noneOf(Loss.class);
        if (removeGuards) {
            accepted.add(Loss.GUARD);
        }
        if (replaceVolumes) {
            accepted.add(Loss.VOLUME);
        }
        return accepted;
    }
}
