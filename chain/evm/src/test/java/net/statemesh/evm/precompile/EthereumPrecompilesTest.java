// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import org.junit.jupiter.api.Test;

/** Outputs and gas of Ethereum's ten precompiles, from their specifications. */
class EthereumPrecompilesTest {
    private static final Precompiles CANCUN = EthereumPrecompiles.cancun();
    private static final String ABC = "616263";
    /** The field of the curve y² = x³ + 3 (EIP-196). */
    private static final BigInteger P =
            new BigInteger("21888242871839275222246405745257275088696311157297823662689037894645226208583");

    private static final String G1 = words(1, 2);
    private static final String MINUS_G1 = words(1, P.subtract(BigInteger.TWO));
    /** EIP-197. */
    private static final String G2 = words(
            "11559732032986387107991004021392285783925812861821192530917403151452391805634",
            "10857046999023057135944570762232829481370756359578518086990519993285655852781",
            "4082367875863433681332203403145435568316851327593401208105741076214120093531",
            "8495653923123431417604973247489272438418190587263600148770280649306958101930");

    /** Decimal numbers as 32-byte words in hexadecimal. */
    private static String words(Object... numbers) {
        return Stream.of(numbers)
                .map(number -> "%064x".formatted(new BigInteger(number.toString())))
                .collect(Collectors.joining());
    }

    private static Precompile at(int address) {
        return Objects.requireNonNull(CANCUN.at(new Address(0, 0, address)));
    }

    private static void assertCall(int address, String input, String output, long gas) {
        assertThat(at(address).run(Bytes.ofHex(input))).contains(Bytes.ofHex(output));
        assertThat(at(address).gas(Bytes.ofHex(input))).isEqualTo(gas);
    }

    private static void assertFails(int address, String input) {
        assertThat(at(address).run(Bytes.ofHex(input))).isEmpty();
    }

    /** The signature is that of the example in EIP-155. */
    @Test
    void ecrecoverReturnsTheSignerOrNothing() {
        String hash = "daf5a779ae972f972197303d7b574746c7ef83eadac0f2791ad23db92e4c8e53";
        String signature = "28ef61340bd939bc2195fe537567866003e1a15d3c71ff63e1590620aa636276"
                + "67cbe9d8997f761aecb703304b3800ccf555c9f3dc64214b297fb1966a3b6d83";

        assertCall(1, hash + words(27) + signature, "00".repeat(12) + "9d8a62f656a8d1615c1294fd71e9cfb3e4855a4f", 3000);
        assertCall(1, hash + words(29) + signature, "", 3000);
    }

    @Test
    void digestsAndIdentityAreChargedByTheWord() {
        assertCall(2, ABC, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", 60 + 12);
        assertCall(3, ABC, "00".repeat(12) + "8eb208f7e05d987a9b044a8e98c6b087f15a0bfc", 600 + 120);
        assertCall(4, "ab".repeat(33), "ab".repeat(33), 15 + 2 * 3);
    }

    /** EIP-198 and EIP-2565. */
    @Test
    void modularPowerIsChargedByItsLengths() {
        // Fermat's little theorem. The modulus has 4 limbs, and the exponent's highest bit is bit 253.
        assertCall(5, words(1, 32, 32) + "03" + words(P.subtract(BigInteger.ONE), P), words(1), 4 * 4 * 253 / 3);
        assertCall(5, words(1, 1, 2) + "02" + "0a" + "03e8", "0018", 200);
        assertCall(5, words(1, 1, 1) + "02" + "0a", "00", 200);
    }

    @Test
    void curveOperationsFollowTheTangentRule() {
        BigInteger slope = BigInteger.valueOf(3).multiply(BigInteger.valueOf(4).modInverse(P));
        BigInteger x = slope.pow(2).subtract(BigInteger.TWO).mod(P);
        BigInteger y = slope.multiply(BigInteger.ONE.subtract(x))
                .subtract(BigInteger.TWO)
                .mod(P);

        assertCall(6, G1 + G1, words(x, y), 150);
        assertCall(6, G1 + MINUS_G1, words(0, 0), 150);
        assertCall(7, G1 + words(2), words(x, y), 6000);
        assertFails(6, G1 + words(1, 3));
        assertFails(7, words(P.add(BigInteger.ONE), 2, 2));
    }

    @Test
    void pairingCheckTellsWhetherTheProductIsOne() {
        assertCall(8, "", words(1), 45_000);
        assertCall(8, G1 + G2, words(0), 45_000 + 34_000);
        assertCall(8, G1 + G2 + MINUS_G1 + G2, words(1), 45_000 + 2 * 34_000);
        assertFails(8, G1 + G2 + "00");
    }

    /** Twelve rounds over the only block of "abc" give the digest in appendix A of RFC 7693 (EIP-152). */
    @Test
    void blake2CompressionCostsOneGasARound() {
        String withoutFlag = "0000000c"
                + "48c9bdf267e6096a3ba7ca8485ae67bb2bf894fe72f36e3cf1361d5f3af54fa5"
                + "d182e6ad7f520e511f6c3e2b8c68059b6bbd41fbabd9831f79217e1319cde05b"
                + ABC + "00".repeat(125) + "03" + "00".repeat(15);

        assertCall(
                9,
                withoutFlag + "01",
                "ba80a53f981c4d0d6a2797b69f12f6e94c212f14685ac4b74b12bb6fdbffa2d1"
                        + "7d87c5392aab792dc252d5de4533cc9518d38aa8dbf1925ab92386edd4009923",
                12);
        assertFails(9, withoutFlag + "02");
        assertFails(9, withoutFlag);
    }

    /** The commitment to the zero polynomial and every proof about it are the point at infinity (EIP-4844). */
    @Test
    void pointEvaluationAcceptsOnlyTheTrueValue() throws NoSuchAlgorithmException {
        String infinity = "c0" + "00".repeat(47);
        String digest = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256")
                        .digest(Bytes.ofHex(infinity).shared()));
        String versionedHash = "01" + digest.substring(2);

        assertCall(
                10,
                versionedHash + words(5, 0) + infinity + infinity,
                words(4096) + "73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001",
                50_000);
        assertFails(10, versionedHash + words(5, 1) + infinity + infinity);
        assertFails(10, "02" + digest.substring(2) + words(5, 0) + infinity + infinity);
    }
}
