// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a repository of {@code ./build repository} with the real apt. It installs nothing. */
@Tag("acceptance")
class PackageSourceTest {
    @TempDir
    static Path root;

    @BeforeAll
    static void publish() {
        shell("""
        chmod 755 . && mkdir -m 700 keys && mkdir -p tree/DEBIAN
        for name in vendor stranger; do
          gpg --batch --passphrase '' --quick-generate-key $name@example.com ed25519 sign never
          gpg --armor --export $name@example.com >$name.asc
        done
        for version in 1 2 3; do
          printf 'Package: statemesh\\nVersion: %s\\nArchitecture: all\\nMaintainer: m\\nDescription: d\\n' $version >tree/DEBIAN/control
          dpkg-deb --build tree $version.deb
          "$0" --key vendor@example.com --output good $version.deb
        done
        cp -r good altered && cp 1.deb altered/statemesh_2_all.deb
        cp -r good unsigned && rm unsigned/InRelease
        """);
    }

    @Test
    void downloadsTheZonesVersionInsteadOfTheNewest() throws IOException {
        assertThat(download("good", "good/statemesh.gpg", "2")).hasSameBinaryContentAs(root.resolve("2.deb"));
        assertThat(download("good", "vendor.asc", "3")).hasSameBinaryContentAs(root.resolve("3.deb"));
        assertThatThrownBy(() -> download("good", "vendor.asc", "4")).hasMessageContaining("no intact package");
    }

    @Test
    void refusesWhatTheKeyHasNotSigned() {
        assertThatThrownBy(() -> download("good", "stranger.asc", "2")).hasMessageContaining("signature");
        assertThatThrownBy(() -> download("unsigned", "vendor.asc", "2")).hasMessageContaining("signature");
        assertThatThrownBy(() -> download("altered", "vendor.asc", "2")).hasMessageContaining("no intact package");
    }

    @Test
    void refusesDowngradesAndOptionsInTheUrl() {
        assertThatThrownBy(() -> PackageSource.requireNoDowngrade("0.10", "0.9"))
                .hasMessageContaining("not newer");
        assertThatThrownBy(() -> new PackageSource("file:/a ./\ndeb [trusted=yes] file:/b", ""))
                .hasMessageContaining("--source");
        assertThatThrownBy(() -> new PackageSource("https://me:secret@example.com", ""))
                .hasMessageNotContaining("secret");
    }

    @Test
    void publishedVersionCannotBeReplaced() {
        assertThat(
                        shell(
                                "touch tree/file && dpkg-deb --build tree other.deb && ! \"$0\" --key vendor@example.com --output good other.deb"))
                .contains("has another statemesh_3_all.deb");
    }

    private static Path download(String repository, String key, String release) throws IOException {
        return PackageSource.of("file:" + root.resolve(repository), root.resolve(key))
                .download(release, root.resolve("work"));
    }

    private static String shell(String script) {
        return Command.run(List.of(
                "env",
                "--chdir=" + root,
                "GNUPGHOME=" + root.resolve("keys"),
                "sh",
                "-ec",
                "trap 'gpgconf --kill gpg-agent' EXIT\n" + script,
                Path.of("../packages/repository").toAbsolutePath().toString()));
    }
}
