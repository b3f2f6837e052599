// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;

/**
 * Compresses with zstd and encrypts with AES-256-GCM. Each message has its own key, the HMAC-SHA-256 of its ID under
 * the master key, so the nonce is constant, and a message opens only under its own ID.
 *
 * <p>The ciphertext covers the payload and then its plain size (4 bytes), which is 0 for an uncompressed payload.
 */
public final class Sealer {
    public static final int KEY_BYTES = 32;
    public static final int ID_BYTES = 16;

    private static final int TAG_BYTES = 16;
    private static final int ZSTD_LEVEL = 1;
    private static final int MIN_COMPRESSED_BYTES = 128;
    private static final int SAMPLE_BYTES = 16 << 10;
    private static final GCMParameterSpec NONCE = new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[12]);

    private final SecretKeySpec master;

    public Sealer(Bytes key) {
        master = new SecretKeySpec(key.array(), "HmacSHA256");
    }

    /** Returns the first {@code length} bytes as a staged block with a new ID. */
    public Block block(byte[] plain, int length) {
        Bytes id = Bytes.random(ID_BYTES);
        return Block.staged(id, seal(id, plain, length));
    }

    /** The caller must never seal different content under one ID. */
    public byte[] seal(Bytes id, byte[] plain, int length) {
        byte[] payload = plain;
        int payloadBytes = length;
        if (isCompressible(plain, length)) {
            byte[] packed = new byte[(int) Zstd.compressBound(length)];
            int packedBytes = (int) Zstd.compressByteArray(packed, 0, packed.length, plain, 0, length, ZSTD_LEVEL);
            if (packedBytes < length) {
                payload = packed;
                payloadBytes = packedBytes;
            }
        }
        byte[] trailer = ByteBuffer.allocate(Integer.BYTES)
                .putInt(payloadBytes < length ? length : 0)
                .array();
        byte[] sealed = new byte[payloadBytes + trailer.length + TAG_BYTES];
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, id);
            int done = cipher.update(payload, 0, payloadBytes, sealed);
            cipher.doFinal(trailer, 0, trailer.length, sealed, done);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    /** Tries a sample from the middle of a large block, which spares media and archives the cost of compression. */
    private static boolean isCompressible(byte[] plain, int length) {
        if (length < 4 * SAMPLE_BYTES) {
            return length >= MIN_COMPRESSED_BYTES;
        }
        byte[] sample = Arrays.copyOfRange(plain, length / 2, length / 2 + SAMPLE_BYTES);
        return Zstd.compress(sample, ZSTD_LEVEL).length < SAMPLE_BYTES;
    }

    /** Returns empty if the message was changed, or was sealed under another ID or key. */
    public Optional<byte[]> open(Bytes id, byte[] sealed) {
        return open(id, sealed, false);
    }

    /** In place, it overwrites {@code sealed}, and the result can have further bytes after the content. */
    Optional<byte[]> open(Bytes id, byte[] sealed, boolean inPlace) {
        int payloadBytes = sealed.length - TAG_BYTES - Integer.BYTES;
        if (payloadBytes < 0) {
            return Optional.empty();
        }
        try {
            byte[] opened = inPlace ? sealed : new byte[sealed.length];
            cipher(Cipher.DECRYPT_MODE, id).doFinal(sealed, 0, sealed.length, opened);
            int plainBytes = ByteBuffer.wrap(opened).getInt(payloadBytes);
            if (plainBytes == 0) {
                return Optional.of(inPlace ? opened : Arrays.copyOf(opened, payloadBytes));
            }
            byte[] plain = new byte[plainBytes];
            long unpacked = Zstd.decompressByteArray(plain, 0, plainBytes, opened, 0, payloadBytes);
            return unpacked == plainBytes ? Optional.of(plain) : Optional.empty();
        } catch (GeneralSecurityException | ZstdException _) {
            return Optional.empty();
        }
    }

    /** Seals content under a name that may be used again. The result starts with a random salt. */
    public byte[] sealSalted(String name, byte[] plain) {
        Bytes salt = Bytes.random(ID_BYTES);
        byte[] sealed = seal(Bytes.of(salt.hex() + name), plain, plain.length);
        return ByteBuffer.allocate(ID_BYTES + sealed.length)
                .put(salt.array())
                .put(sealed)
                .array();
    }

    public Optional<byte[]> openSalted(String name, byte[] salted) {
        return salted.length < ID_BYTES
                ? Optional.empty()
                : open(
                        Bytes.of(HexFormat.of().formatHex(salted, 0, ID_BYTES) + name),
                        Arrays.copyOfRange(salted, ID_BYTES, salted.length));
    }

    private Cipher cipher(int mode, Bytes id) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(master.getAlgorithm());
        mac.init(master);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(mac.doFinal(id.array()), "AES"), NONCE);
        return cipher;
    }
}
