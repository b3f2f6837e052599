// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test that sends requests through a router of its own. */
abstract class RoutedTest {
    @TempDir
    Path folder;

    RouterFixture fixture;

    @BeforeEach
    final void startRouter() {
        fixture = new RouterFixture(folder, routerLimits());
    }

    Limits routerLimits() {
        return Limits.DEFAULTS;
    }

    @AfterEach
    final void stopRouter() {
        fixture.close();
    }
}
