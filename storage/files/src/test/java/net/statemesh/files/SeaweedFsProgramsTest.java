// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

/** The same programs over a third-party store. */
class SeaweedFsProgramsTest extends ProgramsTest {
    @Override
    TestStore store() {
        return TestStore.SEAWEEDFS;
    }
}
