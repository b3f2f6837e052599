// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.time.Duration;

/** {@link DeployOptions}, and whether the deploy is only planned. */
record DeployMode(boolean onlyNew, boolean dryRun, boolean waits, Duration timeout) {
    DeployMode(DeployOptions options, boolean dryRun) {
        this(options.onlyNew(), dryRun, options.waits(), options.timeout());
    }
}
