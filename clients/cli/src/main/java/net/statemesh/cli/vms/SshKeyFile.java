// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.SshPublicKey;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.machines.VmErrors;

/** Reads public keys in the format of OpenSSH, or in that of RFC 4716, which PuTTY saves. */
final class SshKeyFile {
    private static final Pattern RFC_4716 =
            Pattern.compile("-{4} BEGIN SSH2 PUBLIC KEY -{4}(.*?)-{4} END SSH2 PUBLIC KEY -{4}", Pattern.DOTALL);

    private SshKeyFile() {}

    /** Returns the keys as lines of {@code authorized_keys}. */
    static List<String> keysIn(Path file, byte[] content) {
        String text =
                RFC_4716.matcher(decode(content).replaceAll("\r\n?", "\n")).replaceAll(SshKeyFile::toOpenSsh);
        List<String> lines = text.lines()
                .map(line -> line.replaceAll("[\\h\\uFEFF]+", " ").strip())
                .toList();
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (SshPublicKey.isValid(line)) {
                keys.add(line);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                SshPublicKey.Mistake mistake = SshPublicKey.mistakeIn(line);
                throw invalid(
                        file,
                        mistake.found() + " at line " + (i + 1),
                        mistake.remedy().replace("FILE", file.toString()));
            }
        }
        if (keys.isEmpty()) {
            throw invalid(file, "no key", "to create a key: ssh-keygen -t ed25519");
        }
        return keys;
    }

    /** Only a comment can have other characters than ASCII, so the exact legacy encoding does not matter. */
    private static String decode(byte[] content) {
        try {
            return Encodings.text(content);
        } catch (CharConversionException _) {
            return new String(content, ISO_8859_1);
        }
    }

    /** A header has a colon and can continue after a backslash. The key's first field is its type. Line numbers are preserved. */
    private static String toOpenSsh(MatchResult block) {
        String base64 = block.group(1)
                .replaceAll("\\\\\\h*\n", "")
                .lines()
                .filter(line -> !line.contains(":"))
                .map(String::strip)
                .collect(Collectors.joining());
        String type;
        try {
            byte[] key = Base64.getDecoder().decode(base64);
            type = new String(key, Integer.BYTES, ByteBuffer.wrap(key).getInt(0), ISO_8859_1);
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            type = "unknown";
        }
        return Matcher.quoteReplacement(type + " " + base64 + block.group().replaceAll("[^\n]", ""));
    }

    private static StateMeshException invalid(Path file, String found, String remedy) {
        return VmErrors.of(
                VmErrors.INVALID,
                "The SSH key file '" + file + "' has " + found + ": the accepted value is " + SshPublicKey.ACCEPTED
                        + ".",
                remedy);
    }
}
