// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("property")
class NativeFormsTest {
    private static final long SEED = 20261225;
    private static final int STEPS = 1000;
    private static final int CAPACITY_LIMBS = 160;

    /** The native library exists only for Linux on x86-64. There, a missing library fails the tests instead of leaving them without cases. */
    static IntStream sizes() {
        if (!OS.LINUX.isCurrentOs() || !System.getProperty("os.arch").equals("amd64")) {
            return IntStream.empty();
        }
        assertThat(Backend.NATIVE.isAvailable())
                .withFailMessage(
                        "The native VDF library cannot be loaded. It needs clang and libgmp at build time, and a CPU with BMI2.")
                .isTrue();
        return IntStream.of(255, 513, 1024, 2048, Discriminant.MAX_BITS);
    }

    /** Through {@link ClassGroup}, a library that declined everything would pass as well. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("sizes")
    @Tag("slow")
    void takesOrdinaryFormsAndAgreesWithJava(int bits) {
        Discriminant d = discriminant(bits);
        ClassGroup java = new ClassGroup(d, Backend.JAVA);
        NativeForms forms = new NativeForms(bits / 4);
        MutableForm power = java.load(java.square(d.generator(), 50));
        MutableForm product = java.load(java.square(d.generator(), 30));
        for (int i = 0; i < STEPS; i++) {
            Form expected = java.square(power.toForm(), 3);
            assertThat(forms.square(power, 3)).isEqualTo(3);
            assertThat(power.toForm()).isEqualTo(expected);

            boolean inverse = i % 2 == 0;
            expected = java.multiply(product.toForm(), inverse ? expected.inverse() : expected);
            assertThat(forms.multiply(product, product, power, inverse)).isTrue();
            assertThat(product.toForm()).isEqualTo(expected);
        }
    }

    /** A forged checkpoint brings such numbers. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("sizes")
    void anyNumbersComeBackReducedOrUntouched(int bits) {
        Random random = new Random(SEED + bits);
        NativeForms forms = new NativeForms(bits / 4);
        for (int i = 0; i < 4 * STEPS; i++) {
            MutableForm f = anyNumbers(random, bits);
            Form before = f.toForm();
            if (i % 2 == 0 ? forms.square(f, 1) == 1 : forms.multiply(f, f, anyNumbers(random, bits), false)) {
                assertThat(f.toForm().isReduced()).isTrue();
            } else {
                assertThat(f.toForm()).isEqualTo(before);
            }
        }
    }

    @Test
    void loadingLeavesNoFile(@TempDir Path folder) {
        assertThat(FormsLibrary.open(folder).isPresent()).isEqualTo(FormsLibrary.isUsable());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void folderThatTakesNoFileMeansNoLibrary(@TempDir Path folder) {
        assertThat(FormsLibrary.open(folder.resolve("missing"))).isEmpty();
    }

    /** The longest is a prime that is known, because a search for one takes seconds. */
    private static Discriminant discriminant(int bits) {
        return bits == Discriminant.MAX_BITS
                ? Discriminant.of(BigInteger.valueOf(3).pow(2584).add(BigInteger.valueOf(9310)))
                : GroupLawsTest.discriminant(new Random(SEED), bits);
    }

    private static MutableForm anyNumbers(Random random, int bits) {
        MutableForm f = new MutableForm(CAPACITY_LIMBS);
        f.set(new Form(anyNumber(random, bits), anyNumber(random, bits), anyNumber(random, bits)));
        return f;
    }

    private static BigInteger anyNumber(Random random, int bits) {
        return switch (random.nextInt(10)) {
            case 0 -> BigInteger.valueOf(random.nextInt(3));
            case 1 -> BigInteger.ONE.shiftLeft(bits / 2).subtract(BigInteger.valueOf(random.nextInt(2)));
            case 2 -> new BigInteger(random.nextInt(2 * bits), random);
            case 3 -> new BigInteger(bits / 2, random).negate();
            default -> new BigInteger(bits / 2, random);
        };
    }
}
