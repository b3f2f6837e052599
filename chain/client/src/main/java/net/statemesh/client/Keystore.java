// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.Json;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.params.KeyParameter;

/** An encrypted key in version 3 of Ethereum's Web3 Secret Storage. Every problem is an {@link IllegalArgumentException} that names the field. */
record Keystore(JsonNode document) {
    /** This needs 128 MiB, and is OWASP's recommendation for scrypt. */
    static final int SCRYPT_COST = 1 << 17;

    private static final int SCRYPT_BLOCKS = 8;
    private static final long SCRYPT_BLOCK_BYTES = 128;

    /** The product of n, r and p. It is eight times geth's default. */
    private static final int MAX_SCRYPT_WORK = 1 << 24;

    private static final int MAX_SCRYPT_FACTOR = 64;
    private static final int MAX_PBKDF2_ROUNDS = 10_000_000;
    private static final int MAX_SALT_BYTES = 256;
    private static final long HEAP_RESERVE_BYTES = 64 << 20;
    private static final int AES_BYTES = 16;
    private static final HexFormat HEX = HexFormat.of();

    static Keystore parse(String text) {
        try {
            JsonNode document = Json.standard()
                    .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text);
            require(document, "version", "3");
            return new Keystore(document);
        } catch (JacksonException _) {
            // The parser's message quotes the file, which may hold a secret.
            throw new IllegalArgumentException("it starts like a keystore, but is not valid JSON");
        }
    }

    static Keystore encrypt(SigningKey key, String password, int scryptCost) {
        ObjectNode document = Json.object()
                .put("version", 3)
                .put("id", UUID.randomUUID().toString())
                .put("address", HEX.formatHex(key.address().toBytes()));
        ObjectNode crypto =
                document.putObject("crypto").put("cipher", "aes-128-ctr").put("kdf", "scrypt");
        crypto.putObject("cipherparams").put("iv", randomHex(AES_BYTES));
        crypto.putObject("kdfparams")
                .put("dklen", Word.BYTES)
                .put("n", scryptCost)
                .put("r", SCRYPT_BLOCKS)
                .put("p", 1)
                .put("salt", randomHex(Word.BYTES));
        byte[] derived = derive(crypto, password);
        byte[] ciphertext = applyCipher(crypto, derived, key.secret().toBytes());
        crypto.put("ciphertext", HEX.formatHex(ciphertext)).put("mac", HEX.formatHex(mac(derived, ciphertext)));
        return new Keystore(document);
    }

    /** The field is optional, and only {@link #decrypt} verifies it. */
    Optional<Address> address() {
        return document.hasNonNull("address")
                ? Optional.of(Address.read(bytes(document, "address", Address.BYTES, Address.BYTES), 0))
                : Optional.empty();
    }

    SigningKey decrypt(String password) {
        // ethers and early versions of geth capitalize the name.
        JsonNode crypto = document.path(document.has("Crypto") ? "Crypto" : "crypto");
        require(crypto, "cipher", "aes-128-ctr");
        // Early versions of geth dropped the leading zeros of a key.
        byte[] ciphertext = bytes(crypto, "ciphertext", 1, Word.BYTES);
        byte[] derived = derive(crypto, password);
        if (!MessageDigest.isEqual(mac(derived, ciphertext), bytes(crypto, "mac", Word.BYTES, Word.BYTES))) {
            throw new IllegalArgumentException("the password is wrong, or the file is damaged");
        }
        SigningKey key = SigningKey.of(Word.ofBytes(applyCipher(crypto, derived, ciphertext)));
        // The MAC does not cover the IV, so a damaged IV yields another valid key.
        if (!address().orElse(key.address()).equals(key.address())) {
            throw new IllegalArgumentException(
                    "the decrypted key does not match the file's address, so the file is damaged");
        }
        return key;
    }

    private static byte[] derive(JsonNode crypto, String password) {
        require(crypto, "kdf", "scrypt", "pbkdf2");
        JsonNode parameters = crypto.path("kdfparams");
        byte[] secret = password.getBytes(StandardCharsets.UTF_8);
        byte[] salt = bytes(parameters, "salt", 1, MAX_SALT_BYTES);
        if (crypto.path("kdf").asText().equals("pbkdf2")) {
            require(parameters, "prf", "hmac-sha256");
            PKCS5S2ParametersGenerator pbkdf2 = new PKCS5S2ParametersGenerator(new SHA256Digest());
            pbkdf2.init(secret, salt, number(parameters, "c", MAX_PBKDF2_ROUNDS));
            return ((KeyParameter) pbkdf2.generateDerivedParameters(Word.BYTES * Byte.SIZE)).getKey();
        }
        int blocks = number(parameters, "r", MAX_SCRYPT_FACTOR);
        int lanes = number(parameters, "p", MAX_SCRYPT_FACTOR);
        int cost = number(parameters, "n", MAX_SCRYPT_WORK / blocks / lanes);
        long neededBytes = SCRYPT_BLOCK_BYTES * blocks * cost;
        if (neededBytes > Runtime.getRuntime().maxMemory() - HEAP_RESERVE_BYTES) {
            throw new IllegalArgumentException("its scrypt parameters need " + (neededBytes >> 20)
                    + " MiB, which is more than this process may use; encrypt the key again with n = " + SCRYPT_COST);
        }
        return SCrypt.generate(secret, salt, cost, blocks, lanes, Word.BYTES);
    }

    /** In counter mode, encryption and decryption are the same operation. */
    private static byte[] applyCipher(JsonNode crypto, byte[] derived, byte[] input) {
        byte[] iv = bytes(crypto.path("cipherparams"), "iv", AES_BYTES, AES_BYTES);
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(derived, 0, AES_BYTES, "AES"), new IvParameterSpec(iv));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK lacks AES in counter mode", e);
        }
    }

    private static byte[] mac(byte[] derived, byte[] ciphertext) {
        return Keccak256.hash(ByteBuffer.allocate(AES_BYTES + ciphertext.length)
                        .put(derived, AES_BYTES, AES_BYTES)
                        .put(ciphertext)
                        .array())
                .toBytes();
    }

    private static String randomHex(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return HEX.formatHex(bytes);
    }

    private static void require(JsonNode parent, String field, String... accepted) {
        if (!List.of(accepted).contains(parent.path(field).asText())) {
            throw invalid(parent, field, String.join(" or ", accepted));
        }
    }

    private static int number(JsonNode parent, String field, int most) {
        JsonNode value = parent.path(field);
        if (!value.isInt() || value.intValue() < 1 || value.intValue() > most) {
            throw invalid(parent, field, "a number from 1 to " + most);
        }
        return value.intValue();
    }

    private static byte[] bytes(JsonNode parent, String field, int least, int most) {
        String digits = parent.path(field).asText().replaceFirst("^0x", "");
        if (!digits.matches("(?:\\p{XDigit}{2}){" + least + "," + most + "}")) {
            throw new IllegalArgumentException("the keystore's " + field + " is not "
                    + (least == most ? "" : least + " to ") + most + " bytes in hexadecimal");
        }
        return HEX.parseHex(digits);
    }

    private static IllegalArgumentException invalid(JsonNode parent, String field, String accepted) {
        return new IllegalArgumentException("the keystore's " + field + " is "
                + (parent.has(field) ? parent.get(field) : "missing") + "; accepted: " + accepted);
    }
}
