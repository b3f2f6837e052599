// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.vectors;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The state tests once more, with every contract translated before its first run. */
@Tag("conformance")
@Tag("slow")
class TranslatedStateTest {
    @TestFactory
    Stream<DynamicContainer> files() throws IOException {
        return StateTest.files(false, StateTestCase::runTranslated);
    }
}
