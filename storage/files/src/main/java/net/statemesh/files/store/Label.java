// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;

/**
 * The object that makes a folder a file system. It holds the {@link Keys}, encrypted with a key that
 * PBKDF2-HMAC-SHA-256 derives from the passphrase.
 *
 * @param format the version of everything in the folder
 */
public record Label(int format, int iterations, Bytes salt, Bytes keys) {
    public static final String NAME = "statemesh-files.json";

    /** OWASP's figure of 2023. */
    public static final int ITERATIONS = 600_000;

    private static final int FORMAT = 1;
    private static final int MAX_ITERATIONS = 20_000_000;
    private static final int MAX_BYTES = 64 << 10;

    public static Label create(Keys keys, String passphrase, int iterations) {
        if (passphrase.isBlank()) {
            throw new StateMeshException(
                    FilesErrors.PASSPHRASE,
                    "The passphrase is empty.",
                    "choose a passphrase, and keep it outside the zone");
        }
        Bytes salt = Bytes.random(Sealer.ID_BYTES);
        byte[] plain = Cbor.encode(keys).array();
        return new Label(
                FORMAT,
                iterations,
                salt,
                new Bytes(wrapper(passphrase, salt, iterations).seal(salt, plain, plain.length)));
    }

    public static Optional<Label> find(ObjectStore store) throws IOException {
        return store.get(NAME, MAX_BYTES).map(json -> ConfigFiles.parse("The object " + NAME, json, Label.class));
    }

    public static Label read(ObjectStore store) throws IOException {
        return find(store)
                .orElseThrow(() -> new StateMeshException(
                        FilesErrors.NO_FILE_SYSTEM,
                        "The bucket's folder holds no file system.",
                        List.of("the object " + NAME + " does not exist"),
                        List.of("check the folder in the bucket URL")));
    }

    public void write(ObjectStore store) throws IOException {
        store.put(NAME, ConfigFiles.bytes(this));
    }

    public Keys unlock(String passphrase) {
        if (format != FORMAT
                || iterations < 1
                || iterations > MAX_ITERATIONS
                || salt == null
                || salt.length() == 0
                || keys == null) {
            throw new StateMeshException(
                    FilesErrors.FORMAT,
                    NAME + " has format " + format + " and is damaged, or a later version of StateMesh wrote it.",
                    List.of("accepted: format " + FORMAT),
                    List.of("upgrade StateMesh, or restore the object"));
        }
        return wrapper(passphrase, salt, iterations)
                .open(salt, keys.array())
                .map(plain -> Cbor.decode(new Bytes(plain), Keys.class))
                .orElseThrow(() -> new StateMeshException(
                        FilesErrors.PASSPHRASE,
                        "The passphrase does not open the file system in this folder.",
                        "use the passphrase with which it was created",
                        "or name another folder for a new file system"));
    }

    private static Sealer wrapper(String passphrase, Bytes salt, int iterations) {
        // Keyboards differ in how they encode an accent.
        char[] typed = Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray();
        try {
            PBEKeySpec spec = new PBEKeySpec(typed, salt.array(), iterations, Sealer.KEY_BYTES * Byte.SIZE);
            return new Sealer(new Bytes(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has PBKDF2", e);
        }
    }
}
