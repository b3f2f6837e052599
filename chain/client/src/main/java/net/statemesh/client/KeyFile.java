// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.OperatingSystem;
import org.slf4j.LoggerFactory;

/**
 * A secp256k1 private key in a file: an encrypted Ethereum keystore, or 64 hexadecimal digits with or without 0x. Every failure is
 * {@link ChainClientErrors#BAD_KEY}.
 */
public final class KeyFile {
    /** The environment variable with the path of the file that holds the password of keystores. */
    public static final String PASSWORD_FILE_VARIABLE = "STATEMESH_PASSWORD_FILE";

    private static final int MAX_FILE_BYTES = 16 << 10;

    /** A group may read a key, because that is how Kubernetes and systemd hand secrets to a service. */
    private static final Set<PosixFilePermission> TOO_OPEN = PosixFilePermissions.fromString("----w-rw-");

    private KeyFile() {}

    /** Reads the key. A missing file is created with a new, unencrypted key. */
    public static SigningKey readOrMake(Path file) {
        if (Files.exists(file)) {
            return read(file);
        }
        SigningKey key = generate();
        try {
            write(file, key.secret().toString());
        } catch (IOException e) {
            throw wrong(file, e.toString());
        }
        return key;
    }

    /** The password of a keystore comes from the file that {@link #PASSWORD_FILE_VARIABLE} names. */
    public static SigningKey read(Path file) {
        return read(file, () -> passwordFromEnvironment(file));
    }

    /** Warnings go to the log. */
    public static SigningKey read(Path file, Supplier<String> password) {
        return read(file, password, KeyFile::log);
    }

    /**
     * Asks for the password only if the key is encrypted. An unencrypted key that is group-writable or open to all
     * users gets mode 0600, or is refused.
     */
    public static SigningKey read(Path file, Supplier<String> password, Consumer<String> warnings) {
        return parse(file, text(file), password, warnings);
    }

    public static Address address(Path file) {
        return address(file, () -> passwordFromEnvironment(file), KeyFile::log);
    }

    /** Returns the address that a keystore states, unverified, or else derives it from the key. */
    public static Address address(Path file, Supplier<String> password, Consumer<String> warnings) {
        String text = text(file);
        try {
            return keystoreIn(text)
                    .flatMap(Keystore::address)
                    .orElseGet(() -> parse(file, text, password, warnings).address());
        } catch (IllegalArgumentException e) {
            throw wrong(file, "" + e.getMessage());
        }
    }

    /** Returns a supplier that reads the file's first line when the password is needed. */
    public static Supplier<String> passwordIn(Path file) {
        return () -> {
            try {
                return text(file).lines().findFirst().orElse("");
            } catch (StateMeshException e) {
                throw new StateMeshException(
                        e.code(), "The password file '" + file + "' cannot be used.", e.evidence(), List.of(), e);
            }
        };
    }

    public static SigningKey generate() {
        byte[] secret = new byte[Word.BYTES];
        new SecureRandom().nextBytes(secret);
        return SigningKey.of(Word.read(secret, 0)); // One number in 2^128 is not a key.
    }

    /** Writes a key with mode 0600, encrypted if there is a password. It never replaces a file. */
    public static void create(Path file, SigningKey key, Optional<String> password) {
        String text = password.map(chosen -> Keystore.encrypt(key, chosen, Keystore.SCRYPT_COST)
                        .document()
                        .toPrettyString())
                .orElseGet(() -> key.secret().toString());
        try {
            Files.createFile(file);
            write(file, text);
        } catch (FileAlreadyExistsException _) {
            throw wrong(file, "the file exists, and a key is never overwritten", "choose another file name");
        } catch (NoSuchFileException _) {
            throw wrong(file, "its directory does not exist", "create the directory first");
        } catch (IOException e) {
            throw wrong(file, e.toString());
        }
    }

    private static SigningKey parse(Path file, String text, Supplier<String> password, Consumer<String> warnings) {
        try {
            Optional<Keystore> keystore = keystoreIn(text);
            if (keystore.isPresent()) {
                return keystore.get().decrypt(password.get());
            }
            SigningKey key = SigningKey.ofText(text);
            restrict(file, warnings);
            return key;
        } catch (IllegalArgumentException e) {
            throw wrong(file, "" + e.getMessage());
        }
    }

    private static Optional<Keystore> keystoreIn(String text) {
        return text.stripLeading().startsWith("{") ? Optional.of(Keystore.parse(text)) : Optional.empty();
    }

    private static void restrict(Path file, Consumer<String> warnings) {
        try {
            if (OperatingSystem.hasModes(file)
                    && Files.isRegularFile(file)
                    && Files.getPosixFilePermissions(file).stream().anyMatch(TOO_OPEN::contains)) {
                Files.setPosixFilePermissions(file, AtomicFile.OWNER_ONLY);
                warnings.accept("Other users had access to the unencrypted key '" + file
                        + "'. Its mode is now 0600. Replace the key if you do not trust them.");
            }
        } catch (IOException e) {
            throw wrong(
                    file, "other users have access to it, and its mode cannot be changed: " + e, "chmod 600 " + file);
        }
    }

    private static String passwordFromEnvironment(Path file) {
        String passwordFile = System.getenv().getOrDefault(PASSWORD_FILE_VARIABLE, "");
        if (passwordFile.isEmpty()) {
            throw wrong(
                    file,
                    "it is encrypted, and no password was given",
                    "set " + PASSWORD_FILE_VARIABLE + " to the path of a file that holds the password");
        }
        return passwordIn(Path.of(passwordFile)).get();
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw wrong(file, "it has more than " + MAX_FILE_BYTES + " bytes");
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException _) {
            throw wrong(file, "it is not UTF-8 text");
        } catch (NoSuchFileException _) {
            throw wrong(file, "the file does not exist");
        } catch (IOException e) {
            throw wrong(file, e.toString());
        }
    }

    private static void write(Path file, String text) throws IOException {
        AtomicFile.write(file, (text + "\n").getBytes(StandardCharsets.US_ASCII), AtomicFile.OWNER_ONLY);
    }

    private static void log(String warning) {
        LoggerFactory.getLogger(KeyFile.class).warn("event=key-exposed problem=\"{}\"", warning);
    }

    private static StateMeshException wrong(Path file, String problem, String... next) {
        return new StateMeshException(
                ChainClientErrors.BAD_KEY, "The key '" + file + "' cannot be used.", List.of(problem), List.of(next));
    }
}
