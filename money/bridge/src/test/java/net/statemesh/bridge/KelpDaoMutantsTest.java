// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import net.statemesh.bridge.attest.Attester;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Compiles the attester without one guard, and checks that {@link KelpDaoTest} then sees the forged deposit minted. */
@Tag("acceptance")
class KelpDaoMutantsTest {
    private static final Path SOURCE = Path.of(
            System.getProperty("statemesh.root"),
            "money/bridge/src/main/java/net/statemesh/bridge/attest/Attester.java");

    @TempDir
    Path folder;

    @Test
    void failsIfTheAttesterIgnoresSourcesThatAreDown() throws Exception {
        String all = "this.sources = sources.stream()";
        assertFails(
                "attestersDoNotFailOverFromAFloodedSource",
                all,
                all + ".filter(chain -> chain.rpc().exchange(\"eth_chainId\").has(\"result\"))");
    }

    @Test
    void failsIfTheAttesterBelievesItsFirstSource() throws Exception {
        assertFails("attestersHaltWhenTheirSourcesDisagree", "Set.copyOf(reports).size() > 1", "false");
    }

    private void assertFails(String test, String guard, String replacement) throws Exception {
        String source = Files.readString(SOURCE);
        assertThat(source).containsOnlyOnce(guard);
        Path mutant = Files.writeString(folder.resolve("Attester.java"), source.replace(guard, replacement));
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "-d", folder.toString(), mutant.toString()))
                .isZero();

        URL[] path = {folder.toUri().toURL(), location(Attester.class), location(KelpDaoTest.class)};
        try (URLClassLoader loader = new URLClassLoader(path, new OtherModules())) {
            Class<?> type = loader.loadClass(KelpDaoTest.class.getName());
            assertThatThrownBy(() -> ReflectionSupport.invokeMethod(
                            type.getDeclaredMethod(test), ReflectionSupport.newInstance(type)))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("minted", "700");
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Hides this module, so that its classes are loaded again and use the mutant. */
    private static final class OtherModules extends ClassLoader {
        OtherModules() {
            super(KelpDaoTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith(KelpDaoTest.class.getPackageName())) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
