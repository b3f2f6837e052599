// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.host.PackagedUnit;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.ValidatorProgram;

/** The service of a chain node: the package's unit, or a service of StateMesh's supervisor on a machine without systemd. */
final class ValidatorService {
    static final Path CONFIG = Path.of("/etc/statemesh/validator.json");
    private static final PackagedUnit UNIT = new PackagedUnit("statemesh-validator");
    private static final int LOG_LINES = 12;

    private ValidatorService() {}

    static void requireInstalled() {
        if (Host.hasSystemd() && !UNIT.isInstalled()) {
            throw SharedNetwork.refused(
                    "This machine does not have the unit " + UNIT.name() + ".service.",
                    "install the StateMesh package, which './build deb' builds");
        }
    }

    static void stop() throws IOException {
        if (Host.hasSystemd()) {
            UNIT.stop();
        } else {
            Host.services().stop(ValidatorProgram.NAME);
        }
    }

    static void start() throws IOException {
        if (Host.hasSystemd()) {
            for (Path folder : List.of(ValidatorProgram.FOLDER, SignerFolder.OF_MACHINE.folder())) {
                if (Files.exists(folder)) {
                    Command.run(List.of(
                            "chown",
                            "--recursive",
                            "--no-dereference",
                            "--from=root",
                            UNIT.name() + ":",
                            folder + "/"));
                }
            }
            Command.run(UNIT.startCommand());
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
        return Host.hasSystemd() ? UNIT.log(LOG_LINES) : Host.services().log(ValidatorProgram.NAME, LOG_LINES);
    }
}
