// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.node.ValidatorNode;

/** How much history a local zone's validator keeps, in the terms of {@link ValidatorConfig}. */
record ChainRetention(long statesKept, int epochsKept, int snapshotEpochs, long blocksKept) {
    /** On an idle chain, about four hours of states, and a day of events and blocks. */
    static final ChainRetention NEW_ZONE = new ChainRetention(10_000, 1_440, 0, 60_000);

    /** It keeps all blocks, because billing reads deposits from their logs after an outage of any length. */
    static final ChainRetention FULL_NODE = new ChainRetention(10_000, 180, 0, 0);

    static final ChainRetention EVERYTHING = new ChainRetention(0, 0, 0, 0);

    /** The values in the validator's configuration stay, so an existing store loses history only if its owner asks for that. */
    static ChainRetention of(Path config) {
        if (Files.exists(config)) {
            ValidatorConfig known = ValidatorConfig.read(config);
            return new ChainRetention(
                    known.statesKept(), known.epochsKept(), known.snapshotEpochs(), known.blocksKept());
        }
        return Files.exists(config.resolveSibling(ValidatorNode.STORE)) ? EVERYTHING : NEW_ZONE;
    }
}
