// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressWaitTest {
    @TempDir
    Path folder;

    @Test
    void serverStartsOnceTheAddressExists() throws IOException, InterruptedException {
        // The address appears during the first pause.
        program("ip", "[ -e ready ] && [ $5 = 10.32.0.1 ] && echo inet $5");
        program("sleep", "echo waited; touch ready");
        ProcessBuilder builder = new ProcessBuilder(AddressWait.before(List.of("echo", "two words"), "10.32.0.1"))
                .directory(folder.toFile());
        builder.environment().put("PATH", folder + ":/usr/bin:/bin");

        Process process = builder.start();

        assertThat(process.getInputStream()).hasContent("waited\ntwo words\n");
        assertThat(process.waitFor()).isZero();
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }
}
