// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KvmTest {
    @ParameterizedTest
    @ValueSource(strings = {"fpu hypervisor", "fpu vmx sse"})
    void deviceThatCannotCreateAMachineIsNotACapability(String flags, @TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("proc")).resolve("cpuinfo"), "flags\t: " + flags);
        Files.createFile(Files.createDirectory(root.resolve("dev")).resolve("kvm"));

        assertThat(new MachineReader(root).read(List.of()).devices()).isEmpty();
    }
}
