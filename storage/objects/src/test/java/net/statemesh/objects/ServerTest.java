// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test its own server. */
@Timeout(120)
abstract class ServerTest {
    @AutoClose
    TestServer s3;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        s3 = new TestServer(folder);
    }
}
