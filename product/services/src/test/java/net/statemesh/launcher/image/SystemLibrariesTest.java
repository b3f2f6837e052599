// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SystemLibrariesTest {
    @Test
    void whatTheLoaderFindsIsNeededAndTheKernelsOwnIsNot() {
        String output = """
                \tlinux-vdso.so.1 (0x00007fdca559c000)
                \tlibjli.so => /java/bin/../lib/libjli.so (0x00007fdca5572000)
                \tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007fdca5387000)
                \tlibjvm.so => not found
                \t/lib64/ld-linux-x86-64.so.2 (0x00007fdca559e000)
                """;
        assertThat(SystemLibraries.named(output))
                .containsExactly(
                        Path.of("/java/lib/libjli.so"),
                        Path.of("/lib/x86_64-linux-gnu/libc.so.6"),
                        Path.of("/lib64/ld-linux-x86-64.so.2"));
    }

    @Test
    void javaNeedsTheCLibraryAndWhatItBringsAlongIsNotOfTheSystem() {
        Path home = Path.of(System.getProperty("java.home"));
        assertThat(SystemLibraries.of(List.of(home.resolve("bin/java")), home))
                .isNotEmpty()
                .allSatisfy(library -> assertThat(library).isReadable().isAbsolute())
                .anySatisfy(
                        library -> assertThat(library.getFileName().toString()).startsWith("libc."))
                .noneSatisfy(library -> assertThat(library).startsWith(home));
    }
}
