// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProductTest {
    @Test
    void nativeLibrariesAreUnpackedInTheZoneFolderSinceTmpMayBeMountedNoexec() {
        Product product = new Product(Path.of("/opt/product"), Path.of("/opt/java"), "a.jar");
        assertThat(product.command("agent", Path.of("/zone/nodes/node-1/agent.json")))
                .contains("-Dio.netty.native.workdir=/zone/nodes/node-1");
    }
}
