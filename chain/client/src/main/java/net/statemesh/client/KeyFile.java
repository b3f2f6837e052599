// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;

/** A private key of secp256k1 as 64 hexadecimal digits, with or without 0x, in a file that only its owner can read. */
public final class KeyFile {
    private KeyFile() {}

    /** The key in this file, which is made when it is missing. */
    public static SigningKey readOrMake(Path file) {
        return Files.exists(file) ? read(file) : make(file);
    }

    public static SigningKey read(Path file) {
        try {
            return SigningKey.ofText(Files.readString(file));
        } catch (IOException e) {
            throw wrong(file, e.toString());
        } catch (IllegalArgumentException e) {
            throw wrong(file, "" + e.getMessage());
        }
    }

    private static SigningKey make(Path file) {
        SecureRandom random = new SecureRandom();
        while (true) {
            byte[] secret = new byte[Word.BYTES];
            random.nextBytes(secret);
            try {
                SigningKey key = SigningKey.of(Word.read(secret, 0));
                byte[] text = (key.secret().toString() + "\n").getBytes(StandardCharsets.US_ASCII);
                AtomicFile.write(file, text, AtomicFile.OWNER_ONLY);
                return key;
            } catch (IllegalArgumentException e) {
                // one of the few numbers that are no key: 1 in 2^128
            } catch (IOException e) {
                throw wrong(file, e.toString());
            }
        }
    }

    private static StateMeshException wrong(Path file, String problem) {
        return new StateMeshException(
                ChainClientErrors.BAD_KEY, "The key '" + file + "' cannot be used.", List.of(problem), List.of());
    }
}
