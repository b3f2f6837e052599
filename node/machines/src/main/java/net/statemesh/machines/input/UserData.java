// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmImage;
import net.statemesh.machines.VmErrors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Rejects user data that cloud-init would ignore, leaving only a warning in the guest. Errors never quote the content,
 * which may be secret.
 */
public final class UserData {
    public static final int MAX_BYTES = 256 << 10;

    private static final List<String> OTHER_HEADERS = List.of(
            "#include",
            "#cloud-boothook",
            "#cloud-config-archive",
            "#part-handler",
            "## template: jinja",
            "content-type:",
            "mime-version:");

    private UserData() {}

    /**
     * Throws {@link VmErrors#USER_DATA} unless the data has a format that a guest from this image reads. Only plain
     * {@code #cloud-config} is parsed, as YAML.
     */
    public static void check(byte[] data, @Nullable VmImage image) {
        if (data.length > MAX_BYTES) {
            throw invalid("is larger than the limit of " + (MAX_BYTES >> 10) + "Ki");
        }
        String text = new String(data, UTF_8);
        String header = text.stripLeading().split("\n", 2)[0].toLowerCase(Locale.ROOT);
        boolean isGzip = data.length > 2 && data[0] == 0x1f && data[1] == (byte) 0x8b;
        if (isUtf16(data)) {
            throw invalid("is in UTF-16, which cloud-init cannot read; save it as UTF-8 without a byte order mark");
        }
        if (text.startsWith("\uFEFF")) {
            throw invalid("starts with a byte order mark; save it as plain UTF-8");
        }
        if (text.isBlank()) {
            throw invalid("is empty");
        }
        if (text.startsWith("#!")) {
            if (header.contains("\r")) {
                throw invalid("is a script with Windows line endings; save it with Unix line endings");
            }
        } else if (image != null && image.origin() == VmImage.Origin.BUILT_IN) {
            throw invalid("must be a script that starts with #!/bin/sh, because the tiny guest has no cloud-init");
        } else if (!isGzip && OTHER_HEADERS.stream().noneMatch(header::startsWith)) {
            if (!header.startsWith("#cloud-config")) {
                throw invalid("must start with #cloud-config, #! or another header that cloud-init knows"
                        + (text.contains("#cloud-config")
                                ? "; remove the text before #cloud-config, such as --- or ```"
                                : ""));
            }
            checkYaml(data);
        }
    }

    /** Windows PowerShell writes this encoding. The first character is a byte order mark, or ASCII with a zero byte. */
    private static boolean isUtf16(byte[] data) {
        return data.length > 1 && ((data[0] & data[1] & 0xfe) == 0xfe || (data[0] == 0) != (data[1] == 0));
    }

    private static void checkYaml(byte[] data) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        Object document;
        try {
            document = new Yaml(new SafeConstructor(options)).load(new ByteArrayInputStream(data));
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark().getLine() + 1;
            throw invalid("has invalid YAML or a duplicate key at line " + line + ", column "
                    + (e.getProblemMark().getColumn() + 1) + invisibleCause(data, line));
        } catch (YAMLException | IllegalArgumentException | ClassCastException _) {
            throw invalid("is not valid YAML in UTF-8");
        }
        if (document != null && !(document instanceof Map)) {
            throw invalid("must be a YAML mapping after #cloud-config");
        }
    }

    /** The parser can fail one line after the character. */
    private static String invisibleCause(byte[] data, int line) {
        List<String> near = new String(data, UTF_8)
                .lines()
                .limit(line)
                .skip(Math.max(0, line - 2))
                .toList();
        if (near.stream().anyMatch(text -> text.matches(" *\t.*"))) {
            return "; indent with spaces instead of tabs";
        }
        return near.stream().anyMatch(text -> text.contains("\u00A0"))
                ? "; replace the no-break space (U+00A0) near it"
                : "";
    }

    private static StateMeshException invalid(String problem) {
        return VmErrors.of(VmErrors.USER_DATA, "The user data " + problem + ".", "correct the file and try again");
    }
}
