// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import net.statemesh.machine.Sha256;

/**
 * Encrypts blocks with AES-256-GCM and binds each to its position. A nonce is 64 random bits plus a counter, because
 * fully random nonces would allow only 16 TiB of writes. This class is not thread-safe.
 */
public final class VolumeKey {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = Geometry.STANDARD.blockBytes();

    private final SecretKeySpec key;
    private final Cipher cipher;
    private final byte[] plain = new byte[BLOCK_BYTES];
    private final byte[] sealed = new byte[BLOCK_BYTES + Blocks.TAG_BYTES];
    private long noncePrefix;
    private int nonceCount;

    /** Parses a key from {@link #generate}, or throws IllegalArgumentException. */
    public VolumeKey(String hex) {
        if (!hex.matches("\\p{XDigit}{" + 2 * KEY_BYTES + "}")) {
            throw new IllegalArgumentException("the key of a volume is " + 2 * KEY_BYTES + " hexadecimal digits");
        }
        key = new SecretKeySpec(HexFormat.of().parseHex(hex), "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    public static String generate() {
        byte[] bytes = new byte[KEY_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns a fingerprint that does not reveal the key. */
    public String check() {
        return HexFormat.of().formatHex(Sha256.of(key.getEncoded()), 0, Long.BYTES);
    }

    public Blocks seal(long firstBlock, byte[] clear, int from, int count) {
        return seal(firstBlock, ByteBuffer.wrap(clear), from, count);
    }

    /** Encrypts {@code count} blocks from the index {@code from} on. The buffer's position is ignored. */
    Blocks seal(long firstBlock, ByteBuffer clear, int from, int count) {
        Blocks blocks = new Blocks(new byte[count * Blocks.SEAL_BYTES], new byte[count * BLOCK_BYTES]);
        try {
            for (int i = 0; i < count; i++) {
                noncePrefix = nonceCount == 0 ? RANDOM.nextLong() : noncePrefix;
                ByteBuffer seal = ByteBuffer.wrap(blocks.seals())
                        .position(i * Blocks.SEAL_BYTES)
                        .putLong(noncePrefix)
                        .putInt(nonceCount++);
                begin(Cipher.ENCRYPT_MODE, blocks, firstBlock, i);
                clear.get(from + i * BLOCK_BYTES, plain);
                cipher.doFinal(plain, 0, BLOCK_BYTES, sealed);
                System.arraycopy(sealed, 0, blocks.data(), i * BLOCK_BYTES, BLOCK_BYTES);
                seal.put(sealed, BLOCK_BYTES, Blocks.TAG_BYTES);
                blocks.setChecksum(i);
            }
            return blocks;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a block cannot be sealed", e);
        }
    }

    /**
     * Decrypts blocks. Returns false if any was not encrypted with this key for this position. Holes are not
     * authenticated.
     */
    public boolean open(long firstBlock, Blocks blocks, byte[] clear, int from) {
        try {
            for (int i = 0; i < blocks.count(); i++) {
                int at = from + i * BLOCK_BYTES;
                if (blocks.isHole(i)) {
                    Arrays.fill(clear, at, at + BLOCK_BYTES, (byte) 0);
                } else {
                    System.arraycopy(blocks.data(), i * BLOCK_BYTES, sealed, 0, BLOCK_BYTES);
                    System.arraycopy(
                            blocks.seals(),
                            i * Blocks.SEAL_BYTES + Blocks.NONCE_BYTES,
                            sealed,
                            BLOCK_BYTES,
                            Blocks.TAG_BYTES);
                    begin(Cipher.DECRYPT_MODE, blocks, firstBlock, i);
                    cipher.doFinal(sealed, 0, sealed.length, clear, at);
                }
            }
            return true;
        } catch (AEADBadTagException _) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a block cannot be opened", e);
        }
    }

    private void begin(int mode, Blocks blocks, long firstBlock, int index) throws GeneralSecurityException {
        cipher.init(
                mode,
                key,
                new GCMParameterSpec(
                        Blocks.TAG_BYTES * Byte.SIZE, blocks.seals(), index * Blocks.SEAL_BYTES, Blocks.NONCE_BYTES));
        cipher.updateAAD(
                ByteBuffer.allocate(Long.BYTES).putLong(firstBlock + index).array());
    }
}
