// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import org.junit.jupiter.api.Tag;

/** The same programs over a third-party store. */
@Tag("seaweedfs")
class SeaweedFsProgramsTest extends ProgramsTest {
    @Override
    TestStore store() {
        return TestStore.SEAWEEDFS;
    }
}
