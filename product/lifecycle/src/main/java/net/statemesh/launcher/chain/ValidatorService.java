// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.ValidatorProgram;

/** The service of a chain node: the package's unit, or a service of StateMesh's supervisor on a machine without systemd. */
final class ValidatorService {
    static final Path CONFIG = Path.of("/etc/statemesh/validator.json");
    private static final String UNIT = "statemesh-validator";
    private static final int LOG_LINES = 12;

    private ValidatorService() {}

    static void requireInstalled() {
        if (Host.hasSystemd()
                && !Command.attempt(List.of("systemctl", "cat", UNIT)).succeeded()) {
            throw SharedNetwork.refused(
                    "This machine does not have the unit " + UNIT + ".service.",
                    "install the StateMesh package, which './build deb' builds");
        }
    }

    static void stop() throws IOException {
        if (Host.hasSystemd()) {
            Command.run(List.of("systemctl", "stop", UNIT));
        } else {
            Host.services().stop(ValidatorProgram.NAME);
        }
    }

    static void start() throws IOException {
        if (Host.hasSystemd()) {
            Command.run(List.of(
                    "chown",
                    "--recursive",
                    "--no-dereference",
                    "--from=root",
                    UNIT + ":",
                    ValidatorProgram.FOLDER + "/"));
            Command.run(List.of("systemctl", "enable", "--now", UNIT));
        } else {
            Host.services()
                    .start(List.of(Host.product(
                            ValidatorProgram.NAME,
                            "chain node",
                            ValidatorProgram.NAME,
                            "--config",
                            CONFIG.toString())));
        }
    }

    static List<String> log() throws IOException {
        return Host.hasSystemd()
                ? Command.attempt(List.of("journalctl", "--unit=" + UNIT, "--output=cat", "--lines=" + LOG_LINES))
                        .output()
                        .lines()
                        .toList()
                : Host.services().log(ValidatorProgram.NAME, LOG_LINES);
    }
}
