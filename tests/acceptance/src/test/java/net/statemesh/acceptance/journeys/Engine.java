// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.nio.file.Files;
import java.nio.file.Path;

/** The values of {@code up --engine}. */
enum Engine {
    EMBEDDED,
    KUBERNETES;

    static Engine of(Path zoneFolder) {
        return Files.isDirectory(zoneFolder.resolve("nodes/" + Setup.CONTROL_MACHINE)) ? KUBERNETES : EMBEDDED;
    }
}
