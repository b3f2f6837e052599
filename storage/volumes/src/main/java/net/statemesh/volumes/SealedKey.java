// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.storage.wire.Json;

/**
 * What a zone that was restored from an earlier backup needs to know of a volume. It is encrypted with a
 * {@linkplain RecoveryKeys recovery key} and stored in the volume's catalog entry, of which its nodes keep a copy. They
 * can neither read nor change it.
 *
 * @param key the volume's encryption key
 */
record SealedKey(String key, String claim, Holder holder) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    /** A project. The UID and the owner are empty if the namespace has no Project. */
    record Holder(String project, String uid, String owner) {
        static Holder of(KubernetesClient client, String project) {
            // The controller may list projects, but not get them.
            return client.resources(Project.class).withField("metadata.name", project).list().getItems().stream()
                    .findAny()
                    .map(found -> new Holder(
                            project,
                            found.getMetadata().getUid(),
                            Optional.ofNullable(found.getSpec())
                                    .map(ProjectSpec::owner)
                                    .map(UserNames::canonical)
                                    .orElse("")))
                    .orElse(new Holder(project, "", ""));
        }

        /** A project that was created again gets the volume only if it has the same owner. */
        boolean isSucceededBy(Holder present) {
            return uid.equals(present.uid) || (!present.uid.isEmpty() && owner.equals(present.owner));
        }
    }

    String seal(byte[] recoveryKey, String volume) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] encrypted =
                    cipher(Cipher.ENCRYPT_MODE, recoveryKey, nonce, volume).doFinal(Json.bytes(this));
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                            .put(nonce)
                            .put(encrypted)
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    /** Returns empty unless the text was sealed with this key for this volume. */
    static Optional<SealedKey> open(String text, byte[] recoveryKey, String volume) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            return bytes.length < NONCE_BYTES + TAG_BYTES
                    ? Optional.empty()
                    : Optional.of(Json.read(
                            cipher(Cipher.DECRYPT_MODE, recoveryKey, bytes, volume)
                                    .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES),
                            SealedKey.class));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce, String volume) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(key, "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(volume.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    @Override
    public String toString() {
        return "SealedKey[" + holder.project + "/" + claim + "]";
    }
}
