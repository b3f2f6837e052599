// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.SCrypt;

/** Wraps the key of an age file with a passphrase: the scrypt recipient type of age-encryption.org/v1. */
final class PassphraseRecipient implements RecipientStanzaWriter, RecipientStanzaReader {
    /** The base-2 logarithm of scrypt's cost. It takes 128 MiB, the most that fits in the command's heap. */
    static final int MAX_WORK_FACTOR = 17;

    private static final String TYPE = "scrypt";
    private static final byte[] LABEL = "age-encryption.org/v1/scrypt".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_BYTES = 16;
    private static final int BLOCK_SIZE = 8;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;

    private final byte[] passphrase;
    private final int workFactor;

    PassphraseRecipient(String passphrase, int workFactor) {
        // keyboards differ in how they encode an accent
        this.passphrase = Normalizer.normalize(passphrase, Normalizer.Form.NFC).getBytes(StandardCharsets.UTF_8);
        this.workFactor = workFactor;
    }

    @Override
    public Iterable<RecipientStanza> getRecipientStanzas(FileKey fileKey) throws GeneralSecurityException {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        byte[] wrapped = cipher(Cipher.ENCRYPT_MODE, salt, workFactor).doFinal(fileKey.getEncoded());
        return List.of(new RecipientStanza() {
            @Override
            public String getType() {
                return TYPE;
            }

            @Override
            public List<String> getArguments() {
                return List.of(Base64.getEncoder().withoutPadding().encodeToString(salt), Integer.toString(workFactor));
            }

            @Override
            public byte[] getBody() {
                return wrapped.clone();
            }
        });
    }

    @Override
    public FileKey getFileKey(Iterable<RecipientStanza> stanzas) throws GeneralSecurityException {
        List<RecipientStanza> all = new ArrayList<>();
        stanzas.forEach(all::add);
        if (all.size() != 1 || !all.getFirst().getType().equals(TYPE)) {
            throw new GeneralSecurityException("it is not encrypted with a passphrase alone");
        }
        List<String> arguments = all.getFirst().getArguments();
        if (!String.join(" ", arguments).matches("[A-Za-z0-9+/]{22} [1-9][0-9]?")) {
            throw new GeneralSecurityException("its scrypt parameters are malformed");
        }
        int cost = Integer.parseInt(arguments.getLast());
        if (cost > MAX_WORK_FACTOR) {
            throw new GeneralSecurityException(
                    "its scrypt work factor is " + cost + ", and the limit is " + MAX_WORK_FACTOR);
        }
        byte[] salt = Base64.getDecoder().decode(arguments.getFirst());
        return new FileKey(
                cipher(Cipher.DECRYPT_MODE, salt, cost).doFinal(all.getFirst().getBody()));
    }

    /** The nonce is zero because each salt gives a key that is used once. */
    private Cipher cipher(int mode, byte[] salt, int cost) throws GeneralSecurityException {
        byte[] labelled = ByteBuffer.allocate(LABEL.length + salt.length)
                .put(LABEL)
                .put(salt)
                .array();
        byte[] key = SCrypt.generate(passphrase, labelled, 1 << cost, BLOCK_SIZE, 1, KEY_BYTES);
        Cipher cipher = Cipher.getInstance("ChaCha20-Poly1305");
        cipher.init(mode, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(new byte[NONCE_BYTES]));
        return cipher;
    }
}
