// SPDX-License-Identifier: Apache-2.0
package net.statemesh.anvil;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompile;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the output, the gas and the failures of the precompiles that Prague and Osaka add or change with those of anvil. */
@Tag("acceptance")
class OsakaPrecompilesTest {
    private static final Precompiles OURS = EthereumPrecompiles.cancun().in(Fork.OSAKA);
    private static final Address PROBE = new Address(0, 1, 1);
    private static final long PROBE_LIMIT = 0xf00000;
    /** Calls the address in its first word with the rest of its input, and returns the status, the gas spent and the output. */
    private static final Bytes PROBE_CODE = Bytes.ofHex(
            "365f5f37 5a 5f5f 60203603 6020 5f35 62f00000 fa 5a 90 5f52 9003 602052 3d5f60403e 3d604001 5ff3"
                    .replace(" ", ""));
    /** The gas of the probe's own instructions between its two readings. */
    private static final long PROBE_GAS = 125;

    private static final String ORDER = "73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001";
    private static final String MINUS_ONE = ORDER.substring(0, 63) + "0";
    private static final int ROUNDS = 10;

    private final Random random = new Random(1);
    private Anvil anvil;

    @BeforeEach
    void start() throws Exception {
        anvil = Anvil.start(Path.of(System.getProperty("statemesh.root"), ".build"), Fork.OSAKA);
        anvil.calls(List.of(Anvil.setCode(PROBE, PROBE_CODE)));
    }

    @AfterEach
    void stop() {
        anvil.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 11, 12, 16", "2, 13, 14, 17"})
    void groupOperations(int degree, int add, int multiply, int map) throws Exception {
        String infinity = "00".repeat(128 * degree);
        compareVariants(map, "00".repeat(64 * degree));
        for (int round = 0; round < ROUNDS; round++) {
            String p = compareVariants(map, element(degree));
            String q = compareVariants(multiply, p + bytes(32));
            String minusP = compare(multiply, p + MINUS_ONE);
            for (String other : List.of(p, q, minusP, infinity)) {
                compareVariants(add, p + other);
                compare(add, infinity + other);
                compare(multiply, p + word(5) + other + word(5) + q + bytes(32));
            }
            for (String scalar : List.of(word(0), ORDER, "ff".repeat(32))) {
                compare(multiply, p + scalar + q + scalar);
            }
            assertThat(compare(add, p + minusP)).isEqualTo(infinity);
        }
        for (int terms = 0; terms <= 130; terms++) {
            compare(multiply, (infinity + word(1)).repeat(terms));
        }
    }

    @Test
    void onlyAdditionAcceptsAPointOutsideTheSubgroup() throws Exception {
        String ofOrderThree = word(0).repeat(3) + word(2);
        assertThat(compare(11, ofOrderThree + ofOrderThree)).isNotNull();
        assertThat(compare(12, ofOrderThree + word(0))).isNull();
        assertThat(compare(15, ofOrderThree + word(0).repeat(8))).isNull();
    }

    @Test
    void pairing() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            String p = compare(16, element(1));
            String q = compare(17, element(2));
            String k = bytes(32);
            String balanced = compare(12, p + k) + q + compare(12, p + MINUS_ONE) + compare(14, q + k);
            assertThat(compareVariants(15, balanced)).isEqualTo(word(1));
            assertThat(compare(15, p + q + word(0).repeat(4) + q)).isEqualTo(word(0));
            assertThat(compareVariants(15, p + word(0).repeat(8))).isEqualTo(word(1));
        }
    }

    @Test
    void p256() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        for (String hash : List.of(bytes(32), bytes(32), bytes(32), word(0), "ff".repeat(32))) {
            KeyPair pair = generator.generateKeyPair();
            Signature signer = Signature.getInstance("NONEwithECDSAinP1363Format");
            signer.initSign(pair.getPrivate());
            signer.update(HexFormat.of().parseHex(hash));
            var key = ((ECPublicKey) pair.getPublic()).getW();
            String signed = hash + HexFormat.of().formatHex(signer.sign());
            assertThat(compareVariants(0x100, signed + "%064x%064x".formatted(key.getAffineX(), key.getAffineY())))
                    .isEqualTo(word(1));
            assertThat(compare(0x100, signed + word(0) + word(0))).isEmpty();
        }
    }

    @Test
    void modularPower() throws Exception {
        int[] lengths = {0, 1, 32, 33, 100, 1024, 1025};
        for (int base : lengths) {
            for (int exponent : lengths) {
                for (int modulus : lengths) {
                    String head = word(base) + word(exponent) + word(modulus);
                    compare(5, head + bytes(base + exponent + modulus));
                    compare(5, head);
                }
            }
        }
    }

    /** Also compares the input with a wrong length and with damage. */
    private String compareVariants(int address, String input) throws Exception {
        compare(address, "");
        compare(address, input + "00");
        compare(address, input.substring(2));
        for (String damage : List.of(word(0), "ff".repeat(32), "01", bytes(32))) {
            int at = 64 * random.nextInt(input.length() / 64);
            compare(address, input.substring(0, at) + damage + input.substring(at + damage.length()));
        }
        return compare(address, input);
    }

    /** Returns the output on which both agree, or null if the call fails on both. */
    private String compare(int address, String input) throws Exception {
        Precompile precompile = OURS.at(new Address(0, 0, address));
        long gas = precompile.gas(Bytes.ofHex(input));
        String output = gas > PROBE_LIMIT
                ? null
                : precompile
                        .run(Bytes.ofHex(input))
                        .map(bytes -> bytes.toString().substring(2))
                        .orElse(null);
        String ours =
                output == null ? word(0) + word(PROBE_LIMIT + PROBE_GAS) : word(1) + word(gas + PROBE_GAS) + output;
        JsonNode theirs =
                anvil.call("eth_call", Map.of("to", PROBE.toString(), "data", "0x" + word(address) + input), "latest");
        assertThat("0x" + ours).as("address %d with %s", address, input).isEqualTo(theirs.asText());
        return output;
    }

    private String element(int degree) {
        return degree == 0 ? "" : "00".repeat(16) + "19" + bytes(47) + element(degree - 1);
    }

    private String bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String word(long value) {
        return "%064x".formatted(value);
    }
}
