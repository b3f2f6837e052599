// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each case has a JVM of its own, because the providers of a JVM are global. */
class NativeCryptographyTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String NATIVE = "AmazonCorrettoCryptoProvider";
    private static final String JDK_ONLY = "SUN SunJCE SunEC";

    @TempDir
    Path temporary;

    @Test
    @Tag("slow")
    void largeDataUsesNativeCodeExceptForKeys() throws Exception {
        assertThat(providers(NativeCryptography.MIN_BYTES, CLASS_PATH, temporary))
                .isEqualTo(NATIVE + " " + NATIVE + " SunEC");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void smallDataUsesTheJdk() throws Exception {
        assertThat(providers(NativeCryptography.MIN_BYTES - 1, CLASS_PATH, temporary))
                .isEqualTo(JDK_ONLY);
    }

    @Test
    void jdkIsUsedIfTheProviderIsMissing() throws Exception {
        String without = Stream.of(CLASS_PATH.split(":", -1))
                .filter(entry -> !entry.contains(NATIVE))
                .collect(Collectors.joining(":"));

        assertThat(providers(Long.MAX_VALUE, without, temporary)).isEqualTo(JDK_ONLY);
    }

    @Test
    void jdkIsUsedIfTheLibraryCannotBeUnpacked() throws Exception {
        assertThat(providers(Long.MAX_VALUE, CLASS_PATH, Files.createFile(temporary.resolve("not-a-folder"))))
                .isEqualTo(JDK_ONLY);
    }

    private static String providers(long sizeBytes, String classPath, Path temporary) throws Exception {
        SystemProgram.Result result = SystemProgram.of(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        classPath,
                        Comparison.class.getName(),
                        Long.toString(sizeBytes)))
                .limit(Duration.ofMinutes(3))
                .run();
        assertThat(result.succeeded()).as(result.errors()).isTrue();
        return result.output().strip();
    }

    /** Compares the default providers' results with the JDK's, and prints the names of those providers. */
    static final class Comparison {
        private static final String GCM = "AES/GCM/NoPadding";

        private Comparison() {}

        public static void main(String[] arguments) throws GeneralSecurityException {
            NativeCryptography.prepareFor(Long.parseLong(arguments[0]));
            byte[] data = new byte[100_001];
            new Random(1).nextBytes(data);
            Cipher cipher = Cipher.getInstance(GCM);

            assertThat(Sha256.of(data))
                    .isEqualTo(MessageDigest.getInstance("SHA-256", "SUN").digest(data));
            byte[] sealed = apply(cipher, Cipher.ENCRYPT_MODE, data);
            assertThat(sealed).isEqualTo(apply(Cipher.getInstance(GCM, "SunJCE"), Cipher.ENCRYPT_MODE, data));
            assertThat(apply(cipher, Cipher.DECRYPT_MODE, sealed)).isEqualTo(data);
            sealed[0]++;
            assertThatThrownBy(() -> apply(cipher, Cipher.DECRYPT_MODE, sealed))
                    .isInstanceOf(AEADBadTagException.class);

            System.out.println(String.join(
                    " ",
                    Sha256.newDigest().getProvider().getName(),
                    cipher.getProvider().getName(),
                    KeyPairGenerator.getInstance("EC").getProvider().getName()));
        }

        private static byte[] apply(Cipher cipher, int mode, byte[] input) throws GeneralSecurityException {
            cipher.init(mode, new SecretKeySpec(new byte[32], "AES"), new GCMParameterSpec(128, new byte[12]));
            return cipher.doFinal(input);
        }
    }
}
