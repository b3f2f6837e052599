// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code scripts/packages.sh} asks of an ordinary user. {@code ./build fresh} tests it with the real apt-get. */
class PackagesScriptTest {
    private static final String INSTALL =
            "install_packages present:apt-get first:no-such-program second:/no/such/file 'third?'";
    private static final String COMMAND =
            "apt-get update && apt-get install -y --no-install-recommends first second third\n";

    private Checkout checkout;

    @BeforeEach
    void becomeAnOrdinaryUser(@TempDir Path folder) throws IOException {
        checkout = new Checkout(folder);
        checkout.program("bin/id", "echo 1000");
        checkout.program("bin/apt-get", "exit 100");
    }

    @Test
    void missingPackagesAreListedAndInstalledWithOneCallOfSudo() throws Exception {
        checkout.program("bin/sudo", "shift 4; echo \"sudo: $*\"");

        SystemProgram.Result result = checkout.runWith("packages.sh", INSTALL);

        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).isEqualTo("Installing packages: first second third\nsudo: first second third?\n");
    }

    @Test
    void userWithoutSudoGetsOneCompleteCommand() throws Exception {
        SystemProgram.Result result = checkout.runWith("packages.sh", "PATH=$PWD/bin; " + INSTALL);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).endsWith(COMMAND);
    }

    @Test
    void userWhomSudoRefusesGetsTheSameCommand() throws Exception {
        checkout.program("bin/sudo", "exit 1");

        SystemProgram.Result result = checkout.runWith("packages.sh", INSTALL);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).endsWith(COMMAND);
    }

    @Test
    void helpNeedsNoJdkAndInstallsNothing() throws Exception {
        SystemProgram.Result result = checkout.run("rm -r scripts; JAVA_HOME= ./build help");

        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).startsWith("usage: ./build COMMAND");
    }
}
