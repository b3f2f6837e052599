// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.vectors;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** State tests that take minutes: {@code ./build soak} runs them. */
@Tag("conformance")
@Tag("soak")
class LongStateTest {
    @TestFactory
    Stream<DynamicContainer> interpreted() throws IOException {
        return StateTest.files(true, test -> test.run(null));
    }

    @TestFactory
    Stream<DynamicContainer> translated() throws IOException {
        return StateTest.files(true, StateTestCase::runTranslated);
    }
}
