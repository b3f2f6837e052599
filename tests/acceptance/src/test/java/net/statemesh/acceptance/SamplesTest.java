// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** On the embedded engine. */
@Tag("acceptance")
@Isolated("its builds and databases take both processors")
class SamplesTest extends Samples<EmbeddedZone> {
    @Override
    EmbeddedZone startEmpty() {
        return EmbeddedZone.start();
    }
}
