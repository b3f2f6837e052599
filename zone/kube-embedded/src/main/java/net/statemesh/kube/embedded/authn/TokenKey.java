// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.machine.AtomicFile;

/** The signing key of service account tokens. It is created at first start, in a file that only its owner can read. */
public final class TokenKey {
    private static final int BYTES = 32;

    private TokenKey() {}

    public static SecretKey loadOrCreate(Path file) throws IOException {
        if (Files.notExists(file)) {
            create(file);
        }
        byte[] bytes = Files.readAllBytes(file);
        if (bytes.length != BYTES) {
            throw new IOException(file + " must hold " + BYTES + " bytes, found " + bytes.length);
        }
        return new SecretKeySpec(bytes, "HmacSHA256");
    }

    private static void create(Path file) throws IOException {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        AtomicFile.replace(file, bytes, AtomicFile.OWNER_ONLY);
    }
}
