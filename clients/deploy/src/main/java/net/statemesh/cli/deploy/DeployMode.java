// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** {@link DeployOptions}, and whether the deploy is only planned. */
record DeployMode(boolean onlyNew, boolean dryRun, boolean waits, Duration timeout, Set<Loss> accepted) {
    DeployMode(DeployOptions options, boolean dryRun) {
        this(options.onlyNew(), dryRun, options.waits(), options.timeout(), options.accepted());
    }

    DeployMode accepting(Loss loss) {
        Set<Loss> all = EnumSet.of(loss);
        all.addAll(accepted);
        return new DeployMode(onlyNew, dryRun, waits, timeout, all);
    }
}
