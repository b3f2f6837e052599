// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrowsersTest {
    @TempDir
    Path home;

    @Test
    void serverWithoutAnyIsKnownAsSuch() throws IOException {
        Path programs = Files.createDirectory(home.resolve("bin"));
        assertThat(new Browsers(home, null).areHere("/nowhere:" + programs)).isFalse();
        assertThat(Files.createFile(programs.resolve("firefox-esr")).toFile().setExecutable(true))
                .isTrue();
        assertThat(new Browsers(home, null).areHere("/nowhere:" + programs)).isTrue();
    }

    @Test
    void browsersOfDistributionsSnapsAndFlatpaksAreFound() throws IOException {
        List<String> databases = List.of(
                ".local/share/pki/nssdb",
                "snap/chromium/current/.pki/nssdb",
                ".var/app/com.google.Chrome/.pki/nssdb",
                ".mozilla/firefox/ab12.default-release",
                ".mozilla/firefox/cd34.work",
                "snap/firefox/common/.mozilla/firefox/ef56.default",
                ".var/app/org.mozilla.firefox/.mozilla/firefox/gh78.default");
        for (String database : databases) {
            Files.createFile(Files.createDirectories(home.resolve(database)).resolve("cert9.db"));
        }
        Files.createDirectories(home.resolve(".mozilla/firefox/Crash Reports"));
        Files.createFile(home.resolve(".mozilla/firefox/profiles.ini"));

        assertThat(new Browsers(home, null).stores())
                .extracting(store -> home.relativize(store.place()).toString())
                .containsExactlyInAnyOrderElementsOf(databases);
    }
}
