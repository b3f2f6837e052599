// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.bouncycastle.cert.CertException;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsignedJarsTest {
    private static final Class<?> SIGNED = CertException.class;

    @TempDir
    Path folder;

    @Test
    void classesLoadWithoutSignersAndTheManifestKeepsItsMainSection() throws Exception {
        Path jar = copyJarOf(SIGNED);
        assertThat(SIGNED.getSigners()).isNotEmpty();

        run();

        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
                JarFile file = new JarFile(jar.toFile())) {
            assertThat(loader.loadClass(SIGNED.getName()).getSigners()).isNull();
            assertThat(file.getManifest().getEntries()).isEmpty();
            assertThat(file.isMultiRelease()).isTrue();
        }
    }

    @Test
    void securityProvidersAreNoLongerListedAsServices() throws Exception {
        String services = "META-INF/services/java.security.Provider";
        Path jar = copyJarOf(BouncyCastleProvider.class);
        try (JarFile before = new JarFile(jar.toFile())) {
            assertThat(before.getEntry(services)).isNotNull();
        }

        run();

        try (JarFile after = new JarFile(jar.toFile())) {
            assertThat(after.getEntry(services)).isNull();
        }
    }

    @Test
    void modifiedJarIsRejected() throws Exception {
        Path jar = copyJarOf(SIGNED);
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath(SIGNED.getName().replace('.', '/') + ".class"), "modified");
        }

        assertThatThrownBy(this::run).isInstanceOf(SecurityException.class).hasMessageContaining("CertException");
    }

    @Test
    void unsignedJarStaysUnchanged() throws Exception {
        Path jar = copyJarOf(Test.class);
        byte[] before = Files.readAllBytes(jar);

        run();

        assertThat(jar).hasBinaryContent(before);
    }

    private void run() throws IOException {
        UnsignedJars.main(new String[] {folder.toString()});
    }

    private Path copyJarOf(Class<?> type) throws IOException, URISyntaxException {
        Path jar =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        return Files.copy(jar, folder.resolve("library.jar"));
    }
}
